package ci

import (
	"bytes"
	"encoding/xml"
	"errors"
	"io"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"k8s.io/apimachinery/pkg/util/validation"
	"sigs.k8s.io/yaml"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/golden"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/report/printer"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/report/reporttest"
)

func TestGoldenFormats(t *testing.T) {
	for file, format := range map[string]printer.WriteFunc{
		"report.junit.xml": JUnit, "report.github.txt": GitHub, "report.md": Markdown, "policyreport.yaml": PolicyReport,
	} {
		golden.Equal(t, file, reporttest.Render(t, format, reporttest.Full(), reporttest.Context()))
		golden.Equal(t, "empty."+file, reporttest.Render(t, format, reporttest.Empty(), reporttest.Context()))
	}
}

func TestJUnitIsWellFormed(t *testing.T) {
	c := reporttest.Context()
	c.FailOn = "warning"
	out := reporttest.Render(t, JUnit, reporttest.Full(), c)
	dec := xml.NewDecoder(bytes.NewReader(out))
	failures := 0
	for {
		token, err := dec.Token()
		if errors.Is(err, io.EOF) {
			break
		}
		require.NoError(t, err)
		if start, ok := token.(xml.StartElement); ok && start.Name.Local == "failure" {
			failures++
		}
	}
	assert.Equal(t, 5, failures, "errors and warnings fail the run")
	assert.Contains(t, string(out), `failures="5"`)
}

func TestGitHubCommandsCannotBeInjected(t *testing.T) {
	out := string(reporttest.Render(t, GitHub, reporttest.Full(), reporttest.Context()))
	lines := strings.Split(strings.TrimSuffix(out, "\n"), "\n")
	assert.Len(t, lines, 8, "six open findings and two pieces of missing evidence")
	for _, line := range lines {
		assert.Regexp(t, `^::(error|warning|notice) (file=[^:,]*,)?(line=\d+,)?(col=\d+,)?title=[^:,]*::.`, line)
	}
}

func TestPolicyReportNames(t *testing.T) {
	for _, command := range []string{"check", "render-version check", "report merge"} {
		assert.Empty(t, validation.IsDNS1123Subdomain(policyReportName(command)), command)
	}
	for _, doc := range strings.Split(string(reporttest.Render(t, PolicyReport, reporttest.Full(), reporttest.Context())), "---\n")[1:] {
		var r struct {
			Kind     string
			Metadata struct{ Namespace string }
			Results  []any
			Summary  struct{ Pass, Fail, Warn, Error, Skip int }
		}
		require.NoError(t, yaml.Unmarshal([]byte(doc), &r))
		assert.Equal(t, r.Metadata.Namespace == "", r.Kind == "ClusterPolicyReport")
		if r.Metadata.Namespace != "" {
			assert.Empty(t, validation.IsDNS1123Label(r.Metadata.Namespace))
		}
		assert.Len(t, r.Results, r.Summary.Pass+r.Summary.Fail+r.Summary.Warn+r.Summary.Error+r.Summary.Skip)
	}
}

func TestMarkdownIsLiteral(t *testing.T) {
	out := string(reporttest.Render(t, Markdown, reporttest.Full(), reporttest.Context()))
	assert.NotContains(t, out, "<img")
	assert.NotContains(t, out, " @team")
	for _, line := range strings.Split(out, "\n") {
		if strings.HasPrefix(line, "|") {
			assert.Equal(t, 5, strings.Count(strings.ReplaceAll(line, `\|`, ""), "|"), line)
		}
	}
}

func TestInternalErrorIsNoPass(t *testing.T) {
	d := reporttest.Empty()
	d.Result.NotEvaluated = []model.NotEvaluated{{ID: model.InternalError, Rules: []string{"pin/ceiling"}, Because: "a bug"}}
	assert.Contains(t, string(reporttest.Render(t, SARIF, d, reporttest.Context())), `"executionSuccessful": false`)
	assert.Contains(t, string(reporttest.Render(t, JUnit, d, reporttest.Context())), `<error message="a bug" type="internal-error">`)
	assert.Contains(t, string(reporttest.Render(t, PolicyReport, d, reporttest.Context())), "result: error")
}

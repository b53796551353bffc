package check

import (
	"bytes"
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/htmlpage"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/textedit"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/e2e/internal/program"
)

// differingFleet writes a ClusterClass and n Clusters with their own pools, sizes and
// variables, after pairs of replacements.
func differingFleet(t *testing.T, n int, edits ...string) string {
	t.Helper()
	sample, err := os.ReadFile("../../../testdata/cases/check-topology/c01-variable-in-worker-patch/base/all.yaml")
	require.NoError(t, err)
	_, text, _ := strings.Cut(string(sample), "---\n")
	for i := range n {
		text += fmt.Sprintf(`---
apiVersion: cluster.x-k8s.io/v1beta2
kind: Cluster
metadata: {name: c%[1]d, namespace: default}
spec:
  topology:
    classRef: {name: general}
    version: v1.31.%[1]d
    controlPlane: {replicas: 3}
    variables: [{name: image, value: build-%[1]d}]
    workers:
      machineDeployments:
      - {class: default-worker, name: a%[1]d, replicas: %[2]d}
      - {class: default-worker, name: b%[1]d, replicas: 1}
`, i, i+1)
	}
	file := filepath.Join(t.TempDir(), "fleet.yaml")
	require.NoError(t, os.WriteFile(file, []byte(textedit.All(text, edits...)), 0o600))
	return file
}

// refusedReport is all that a check prints whose gate fails.
func refusedReport(t *testing.T, desired, base string, args ...string) string {
	t.Helper()
	var out bytes.Buffer
	args = append([]string{"kubectl-rollout_pin", "check", "-f", desired, "--base", base, "--no-rollout"}, args...)
	require.Equal(t, program.ExitFindings, plugin.Main(t.Context(), args, strings.NewReader(""), &out, &out), out.String())
	return out.String()
}

func TestOneCauseFitsOneScreen(t *testing.T) {
	for _, edit := range [][]string{{"/node:", "/node2:"}, {"v1.31.", "v1.32."}, {"v1.31.", "v1.30."}, {"build-", "next-"}, {"name: b", "name: renamed"}} {
		for _, n := range []int{1, 2, 3, 5, 30} {
			out := refusedReport(t, differingFleet(t, n, edit...), differingFleet(t, n))
			assert.LessOrEqual(t, strings.Count(out, "\n"), 56, out) // Clusters with their own versions fill the ten lines for causes.
			assert.NotContains(t, out, "PART of")
		}
	}
}

func TestFleetReport(t *testing.T) {
	desired, base := differingFleet(t, 12, "/node:", "/node2:", "name: b7,", "name: renamed,"), differingFleet(t, 12)
	for format, deletion := range map[string]string{"table": `Deleted: .*b7`, "markdown": `\| b7 \| 1 \| \S+ \| \*\*deleted.*Deleted: `} {
		assert.Regexp(t, `(?s)Verdict: needs an approval: deletes 1 machine in 1 pool; rolls 89 machines in 23 pools of 12 Clusters`+
			`.*`+deletion+`.*Replaced: .*fleet.yaml:79.*customImage\S? \S?docker.io/node:build-0\S? \S+ \S?docker.io/node2:build-0\S? \(one of 12 variants\)`+
			`.*rollout-pin approve -f`, refusedReport(t, desired, base, "-o", format))
	}
	assert.Equal(t, 12, strings.Count(refusedReport(t, desired, base, "-o", "wide"), "\nCluster default/c"))

	page := htmlpage.Parse(t, []byte(refusedReport(t, desired, base, "-o", "html")))
	assert.Equal(t, 1, page.IDs["affected-table"])
	assert.Equal(t, 1, page.Tags["script"])

	var doc struct{ Summary struct{ Errors int } }
	require.NoError(t, json.Unmarshal([]byte(refusedReport(t, desired, base, "-o", "json")), &doc))
	assert.Equal(t, 24, doc.Summary.Errors)
}

func TestMarkdownFitsAComment(t *testing.T) {
	out := refusedReport(t, differingFleet(t, 150, "v1.31.", "v1.32."), differingFleet(t, 150), "-o", "markdown", "--limit", "0")
	assert.Less(t, len(out), 65536)
	assert.Contains(t, out, "more did not fit")
	assert.Contains(t, out, "rollout-pin approve -f")
	assert.Equal(t, strings.Count(out, "<details"), strings.Count(out, "</details>"))
}

func TestTemplateChangeMasksSecretVariables(t *testing.T) {
	secret := []string{"name: image", "name: joinToken", ".image", ".joinToken"}
	out := refusedReport(t, differingFleet(t, 1, append(secret, "/node:", "/node2:")...), differingFleet(t, 1, secret...), "-o", "json")
	assert.Contains(t, out, "spec.template.spec.customImage")
	assert.NotContains(t, out, "build-0")
}

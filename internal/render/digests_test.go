package render_test

import (
	"maps"
	"os"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/pipelinetest"
)

// The HelmRelease and the expected results are read from the comment of render.Digests.
func TestDigestTable(t *testing.T) {
	source, err := os.ReadFile("digests.go")
	require.NoError(t, err)
	comments := strings.NewReplacer("//\t", "", "\r", "").Replace(string(source))
	spec := regexp.MustCompile(`(?m)^spec:\n(  .*\n)+`).FindString(comments)
	rows := regexp.MustCompile(`(?m)^(.+?)((?: +[x-]){4})$`).FindAllStringSubmatch(comments, -1)

	files := file("release.yaml", "apiVersion: helm.toolkit.fluxcd.io/v2\nkind: HelmRelease\nmetadata: {name: pool}\n", spec) +
		pipelinetest.Chart("pool", pipelinetest.Workers(`replicas: 1, script: '{{ .Files.Get "setup.sh" }}'`)) +
		file("pool/README.md", "A pool.") +
		file("sizes.yaml", core("ConfigMap", "name: sizes", "data: {values.yaml: 'disk: 50 # in GiB'}")) +
		file("credentials.yaml", core("Secret", "name: credentials", "stringData: {values.yaml: 'token: first'}"))
	edits := map[string]struct{ from, to string }{
		"spec.interval":                    {"10m", "5m"},
		"spec.values":                      {"size: small", "size: large"},
		"a template of the chart":          {"replicas: 1", "replicas: 2"},
		"the chart's README":               {"A pool.", "A worker pool."},
		"a value in the ConfigMap":         {"disk: 50", "disk: 80"},
		"a comment in the ConfigMap":       {"in GiB", "in gibibytes"},
		"a value in the Secret":            {"token: first", "token: second"},
		"an unknown field of spec.upgrade": {"interval: 10m", "interval: 10m\n  upgrade: {newOption: true}"},
	}
	require.Len(t, rows, len(edits))

	before := pipelinetest.Unit(t, pipelinetest.Options(), files, "pool")
	require.Equal(t, []string{"workers"}, pipelinetest.Delivered(before))

	for _, row := range rows {
		name, want := row[1], strings.Fields(row[2])
		t.Run(name, func(t *testing.T) {
			edit := edits[name]
			require.Equal(t, 1, strings.Count(files, edit.from))
			after := pipelinetest.Unit(t, pipelinetest.Options(), strings.Replace(files, edit.from, edit.to, 1), "pool")

			mark := map[bool]string{true: "x", false: "-"}
			assert.Equal(t, want, []string{
				mark[before.ChangeDigest != after.ChangeDigest],
				mark[before.ApprovalDigest != after.ApprovalDigest],
				mark[before.PossibleInputsDigest != after.PossibleInputsDigest],
				mark[!maps.Equal(before.Supplements(), after.Supplements())],
			})
		})
	}
}

package check

import (
	"os"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/plugin/e2e/internal/program"
)

func TestApprovalWithACloneThatHasCRLF(t *testing.T) {
	t.Run("git repository", func(t *testing.T) { testApprovalWithCRLF(t, "path: chart") })
	t.Run("Helm repository", func(t *testing.T) { testApprovalWithCRLF(t, "chart: site\n        targetRevision: 1.0.0") })
}

func testApprovalWithCRLF(t *testing.T, chartSource string) {
	enterHistory(t, edits{
		"chart/Chart.yaml":          sitesFleet["chart/Chart.yaml"],
		"chart/templates/pool.yaml": strings.Replace(sitesFleet["chart/templates/pool.yaml"], "join", `join-{{ .Files.Get "boot.sh" | sha256sum | trunc 8 }}`, 1),
		"chart/boot.sh":             "reboot\n",
	})
	clone, err := os.Getwd()
	require.NoError(t, err)
	checkOut := func(autocrlf, script string) {
		runGit(t, "-C", clone, "config", "core.autocrlf", autocrlf)
		edits{clone + "/chart/boot.sh": script}.write(t)
	}
	source := []string{"--source", "https://example.com/charts=" + clone}
	enterHistory(t, edits{
		"argocd/sites.yaml": strings.NewReplacer("repoURL: https://example.com/fleet.git", "repoURL: https://example.com/charts", "path: chart", chartSource).Replace(sitesSet),
		"sites/east.yaml":   sitesFleet["sites/east.yaml"],
	})
	edits{"sites/east.yaml": "name: east\nversion: v1.32.5\n"}.write(t)

	// Without the conversion, approve stores the bytes on disk, as v0.15.0 always did.
	checkOut("false", "reboot\r\n")
	approveSites(t, source...)
	checkOut("false", "reboot\n")
	gateSites(t, 1, source...)
	checkOut("true", "reboot\r\n")
	gateSites(t, 0, source...)

	edits{"sites/east.yaml": "name: east\nversion: v1.32.6\n"}.write(t)
	gateSites(t, 1, source...)
	approveSites(t, source...)
	checkOut("false", "reboot\n")
	gateSites(t, 0, source...)
}

func TestPinWithADependencyThatHasCRLF(t *testing.T) {
	for name, pinned := range map[string]string{"as git stores it": "reboot\n", "as on disk": "reboot\r\n"} {
		t.Run(name, func(t *testing.T) {
			const script = `{apiVersion: v1, kind: ConfigMap, metadata: {name: boot}, data: {script: "{{ .Files.Get "boot.sh" | b64enc }}"}}`
			enterHistory(t, chartWith("workers", script).and(edits{".gitattributes": "*.sh text eol=crlf\n", "workers/boot.sh": "reboot\r\n"}))
			clone, err := os.Getwd()
			require.NoError(t, err)

			enterHistory(t, plainFleet.and(edits{
				"nodes/Chart.yaml": "{apiVersion: v2, name: nodes, version: 1.0.0, dependencies: [{name: workers, version: 1.0.0, repository: 'https://example.com/charts'}]}\n",
			}))
			chartWith("nodes/charts/workers", script).and(edits{"nodes/charts/workers/boot.sh": pinned}).write(t)
			got := program.Run(t, "render-version", "init", "--chart", "nodes")
			require.Equal(t, program.ExitOK, got.Code, got.Stderr)
			edits{"nodes/charts": ""}.write(t)

			flags := []string{"--checks", "render", "--source", "https://example.com/charts=" + clone}
			gateSites(t, 0, flags...)
			edits{clone + "/workers/boot.sh": "halt\r\n"}.write(t)
			assert.Contains(t, gateSites(t, 1, flags...), "render/missing-bump")
		})
	}
}

func TestQuotesThatCmdKeeps(t *testing.T) {
	enterHistory(t, plainFleet)
	edits{"pools/pool.yaml": poolAt("v1.32.5")}.write(t)
	assert.Contains(t, program.RunPiped(t, "", "approve --base-ref HEAD --reason 'new image'").Stderr, "use double quotes")
	assert.NotContains(t, program.RunPiped(t, "", "approve --base-ref HEAD --reason new image").Stderr, "quotes")
}

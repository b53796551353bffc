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
	source := []string{"--source", "https://example.com/charts.git=" + clone}
	enterHistory(t, edits{
		"argocd/sites.yaml": strings.Replace(sitesSet, "repoURL: https://example.com/fleet.git", "repoURL: https://example.com/charts.git", 1),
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

func TestQuotesThatCmdKeeps(t *testing.T) {
	enterHistory(t, plainFleet)
	edits{"pools/pool.yaml": poolAt("v1.32.5")}.write(t)
	assert.Contains(t, program.RunPiped(t, "", "approve --base-ref HEAD --reason 'new image'").Stderr, "use double quotes")
	assert.NotContains(t, program.RunPiped(t, "", "approve --base-ref HEAD --reason new image").Stderr, "quotes")
}

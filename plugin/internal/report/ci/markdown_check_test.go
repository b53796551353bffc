package ci

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/golden"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/report/reporttest"
)

func TestPullRequestComment(t *testing.T) {
	comment := reporttest.Render(t, Markdown, reporttest.Blocked(), reporttest.Context())
	golden.Equal(t, "blocked.md", comment)
	reporttest.StatesCausesOnce(t, string(comment))
}

func TestALongStepKeepsWhatToDo(t *testing.T) {
	const end = "from pruning with the annotation `helm.sh/resource-policy: keep`; make this change once that has synced."
	objects := strings.Repeat("MachineDeployment shop-workers, ", 200)

	short := shortenStep("First protect " + objects + "Cluster shop " + end)

	assert.Contains(t, short, "First protect MachineDeployment")
	assert.Contains(t, short, end+" This step is shortened")
	assert.Less(t, 3*len(short), stepsBudget)
}

package secretstate

import (
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
)

// Description explains a NodePool's secret state to a user who has seen its name in a report.
type Description struct {
	State nodepool.State `json:"state"`
	// Situation says when a pool is in the state.
	Situation string `json:"situation"`
	// Secrets says what becomes of them, and Action what the reader should do.
	Secrets string `json:"secrets"`
	Action  string `json:"action"`
}

const (
	nothingToDo    = "Nothing."
	letItFinish    = "Let the rollout finish. Another edit restarts it."
	keepsCurrent   = "The Secrets of the current payload are kept, and their token is renewed."
	keepsDeployed  = "The Secrets of the deployed payload are kept, and their token is renewed. The current payload gets none yet."
	retiresOld     = "The Secrets of the current payload are created and kept. Those of the completed payload are retired: its token expires after two hours."
	rollsNextEdit  = "Nothing. Nodes get the change with your next edit of the pool's configuration or release."
	deployedIsSame = "the deployed payload is current"
)

var descriptions = []Description{
	{nodepool.Steady, deployedIsSame, keepsCurrent, nothingToDo},
	{
		nodepool.ManagementDrift, "a management-side change waits for the next rollout",
		keepsDeployed + " Usually an operator upgrade has brought another HAProxy image.", rollsNextEdit,
	},
	{
		nodepool.CompletedDrift, "only the completed payload differs from the current one",
		"The token of the completed payload is renewed, but machines boot with the deployed one, whose token stops working within 11 hours.",
		"Let the rollout finish soon. If it is stuck, remove what blocks it.",
	},
	{nodepool.NewRollout, "a requested change is starting or rolling out", retiresOld, letItFinish},
	{nodepool.ContinuedRollout, "a management-side change arrived during the rollout", keepsDeployed, rollsNextEdit},
	{nodepool.AdoptedRollout, "the operator took over a rollout that it has no record of", keepsDeployed, letItFinish},
	{
		nodepool.SupersededRollout, "another change was requested during the rollout",
		keepsCurrent + " Those of the abandoned payload are retired once the MachineDeployment no longer references them.",
		"Expect nodes that were already updated to be replaced again.",
	},
	{nodepool.Settled, deployedIsSame, keepsCurrent, nothingToDo},
	{nodepool.Rolling, "nodes are getting the current payload", retiresOld, letItFinish},
	{
		nodepool.WillRoll, "a change waits for the next reconcile", retiresOld,
		"Expect a rollout. If none begins, the pool is paused or the operator refuses the change: explain says which.",
	},
	{nodepool.Deleting, "the Secrets go with the pool", "They are deleted after the pool's last machine.", nothingToDo},
	{nodepool.Unsupported, "the operator is not supported", "The operator uses IgnitionPayload objects, so its Secrets are not judged.", "Delete none by hand."},
	{
		nodepool.Undetermined, "the input fits several states",
		"No object records the hash that the operator wants now. If the states treat the Secrets alike, a table names the ordinary one with " +
			Mark + ", and otherwise says unknown.",
		"Run explain with the pool's name. It names the input that settles it.",
	},
}

// Descriptions lists all states of a NodePool.
func Descriptions() []Description { return slices.Clone(descriptions) }

// Describe finds a state by its name, in any case and with or without its Mark.
func Describe(name string) (Description, bool) {
	for _, d := range descriptions {
		if strings.EqualFold(string(d.State), strings.TrimSuffix(name, Mark)) {
			return d, true
		}
	}
	return Description{}, false
}

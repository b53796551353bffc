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
	nothingToDo    = "You do not need to do anything."
	letItFinish    = "Let the rollout finish. Another edit would restart the rollout."
	keepsCurrent   = "The HyperShift operator keeps the Secrets of the newest payload, and renews their token."
	keepsDeployed  = "The HyperShift operator keeps the Secrets that machines now boot from, and renews their token. It creates no Secrets for the newest payload yet."
	retiresOld     = "The HyperShift operator creates and keeps the Secrets of the newest payload. It retires the Secrets of the last completed rollout, whose token expires after two hours."
	rollsNextEdit  = "You do not need to do anything. Nodes get the change with your next edit of the pool's configuration or release."
	deployedIsSame = "the pool already uses its newest payload"
)

var descriptions = []Description{
	{nodepool.Steady, deployedIsSame, keepsCurrent, nothingToDo},
	{
		nodepool.ManagementDrift, "the payload has changed without an edit that the operator sees, and that change waits for the next rollout",
		keepsDeployed + " The usual cause is an upgrade of the operator that changes HAProxy, as v0.1.87 does for every older pool.", rollsNextEdit,
	},
	{
		nodepool.CompletedDrift, "the pool uses its newest payload, but the last completed rollout delivered another one",
		"The HyperShift operator renews only the token of the last completed rollout. New machines boot with another token, which stops working within 11 hours.",
		"If the pool's rollout is stuck or paused, fix the cause that explain reports before the token expires. When the rollout completes, the HyperShift operator again refreshes the token that new machines boot with.",
	},
	{nodepool.NewRollout, "a requested change is starting or rolling out", retiresOld, letItFinish},
	{nodepool.ContinuedRollout, "HyperShift itself changed the payload during the rollout, which continues without that change", keepsDeployed, rollsNextEdit},
	{nodepool.AdoptedRollout, "the operator continues a rollout that an older version of the operator started", keepsDeployed, letItFinish},
	{
		nodepool.SupersededRollout, "another change was requested during the rollout",
		keepsCurrent + " It retires the Secrets of the abandoned rollout once the MachineDeployment no longer references them.",
		"Expect nodes that were already updated to be replaced again.",
	},
	{nodepool.Settled, deployedIsSame, keepsCurrent, nothingToDo},
	{nodepool.Rolling, "the rollout of the newest payload has not finished", retiresOld, letItFinish},
	{
		nodepool.WillRoll, "a change will start a rollout at the operator's next reconcile", retiresOld,
		"Expect a rollout. If none begins, the pool is paused or the operator refuses the change; run explain with the pool's name to see the reason.",
	},
	{nodepool.Deleting, "the Secrets are being deleted with the pool", "The HyperShift operator deletes the Secrets when the pool's last machine is gone.", nothingToDo},
	{
		nodepool.Unsupported, "rollout-pin does not support this HyperShift operator",
		"The operator uses IgnitionPayload objects, so explain does not judge the pool's Secrets.", "Do not delete any of the pool's Secrets by hand.",
	},
	{
		nodepool.Undetermined, "the input fits several states",
		"No object records which payload the HyperShift operator would generate now. " +
			"If the operator keeps the same Secrets in all possible states, the table of pools shows the most usual state with " +
			Mark + ". Otherwise the table shows unknown.",
		"Run explain with the pool's name. If more input would decide between the states, the report says which. No input tells NewRollout from ContinuedRollout.",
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

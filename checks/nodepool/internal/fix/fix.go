// Package fix has the remedies that a NodePool's advice shares with the rules of package hazards.
package fix

import "github.com/rollout-pin/kubectl-rollout-pin/internal/util/shell"

// The remedies for what keeps new machines from booting.
const (
	UserDataMissing     = "Wait for the HyperShift operator, which writes the pool's current user data Secret at its next reconcile, and points the MachineDeployment or MachineSet at it. If it does not, check whether the NodePool is paused or has a failing condition."
	TokenMissing        = "The HyperShift operator normally recreates the pool's current token Secret at the next reconcile. If the Secret does not come back, check whether the NodePool is paused or has a failing condition, and whether the operator lacks permissions."
	PayloadNotGenerated = "Fix the cause that the NodePool's condition ValidGeneratedPayload reports. Usually a machine configuration is invalid, or the cloud configuration is not available yet. If the condition names no cause, read the log of the Deployment ignition-server in the namespace of the hosted control plane."
	BearerStale         = "Unpause the NodePool or fix its failing condition, so that the HyperShift operator writes the current token to the user data Secret. Any change that is waiting then rolls the pool, unless you revert it first. During a rollout, the token may stay out of date until the rollout completes."
)

// InPlaceFailed returns the remedy for a failed update in place. HyperShift's upgrader stops at a Degraded Node
// before it hands out a corrected payload, so that Node fails on the old one until its state is reset.
//
// The command resets all Nodes, because a pool's condition names only one of several that have failed. It sets
// Done, because an update never completes if a finished Node lacks the annotation.
func InPlaceFailed(pool string) string {
	return "fix the error that the in-place upgrade reports. If you correct the pool's configuration or release, a failed Node gets the correction only after you reset the state of the pool's Nodes; " +
		"the upgrade then goes on to drain and reboot each Node, and the old error can return for five minutes; after the correction, run in the hosted cluster: " +
		shell.Command("kubectl annotate node -l hypershift.openshift.io/nodePool=%s machineconfiguration.openshift.io/state=Done --overwrite", pool)
}

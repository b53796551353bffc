// Package fix has the remedies that a NodePool's advice shares with the rules of package hazards.
package fix

// The remedies for what keeps new machines from booting.
const (
	UserDataMissing     = "If someone deleted the Secret by hand, restore it. Otherwise wait for the HyperShift operator to point the MachineDeployment or MachineSet at a Secret that exists."
	TokenMissing        = "The HyperShift operator normally recreates the pool's current token Secret at the next reconcile. If the Secret does not come back, check whether the NodePool is paused or has a failing condition, and whether the operator lacks permissions."
	PayloadNotGenerated = "Fix the cause that the NodePool's condition ValidGeneratedPayload reports. Usually a machine configuration is invalid, or the cloud configuration is not available yet. If the condition names no cause, read the log of the Deployment ignition-server in the namespace of the hosted control plane."
	BearerStale         = "Unpause the NodePool or fix its failing condition, so that the HyperShift operator writes the current token to the user data Secret. During a rollout, the token may stay out of date until the rollout completes."
)

package hazards

import (
	"fmt"
	"time"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

// The ignition server accepts a token for tokenLifetime. The operator sets an old token to expire after
// tokenExpiryDelay.
const (
	tokenLifetime    = 11 * time.Hour
	tokenExpiryDelay = 2 * time.Hour
)

var rotationHazard = model.Rule[*nodepool.Pool]{Meta: model.Meta{
	ID: "nodepool/rotation-hazard", Severity: model.Warning,
	Title: "New machines boot from a Secret whose token the HyperShift operator does not refresh",
	Why: "A new HyperShift machine downloads its ignition payload with a token from a user data Secret, and the ignition server replaces that token every 5.5 hours. " +
		"The HyperShift operator copies the new token into only one user data Secret of each NodePool. " +
		"This pool's machines boot from another Secret, whose token stops working within 11 hours. After that, new machines cannot join the cluster.",
	Fix:    "If the pool's rollout is stuck or paused, fix the cause that explain reports before the token expires. When the rollout completes, the HyperShift operator again refreshes the token that new machines boot with.",
	Source: "NodePool Rollout State Machine, States; CompletedDrift",
	Fails: example("--assume hash=8d3fc104 --assume rolloutHash=9db67280 --assume rolloutHashWithoutVersion=38c2a3cd", sampleSettled,
		"dataSecretName: user-data-workers-c3481e6f", "dataSecretName: user-data-workers-8d3fc104", "upToDateReplicas: 2", "upToDateReplicas: 1"),
	Passes: example("", sampleSettled),
}, Check: func(p *nodepool.Pool, out *model.Sink) {
	// A user data Secret is named after the hash of its payload.
	bootHash := p.Evidence.Hashes.Deployed  // the Secret that the MachineDeployment references
	refreshedHash := p.EffectiveHash        // the Secret whose token the operator refreshes
	referencesNoSecret := bootHash.Absent() // false if the reference is merely unknown
	if p.IsDeletingOrUnsupported() || referencesNoSecret || bootHash.Is(refreshedHash) {
		return
	}
	if p.Pass.PoolEdited != "" || p.Pass.InputEdited != "" {
		return // The next reconcile may give the machines another Secret.
	}
	if !bootHash.Known {
		out.Skip(missingWorkload(p))
		return
	}

	switch bootsFromUnrefreshedSecret(p) {
	case nodepool.Unknown:
		out.Skip(missingHash(p))
	case nodepool.Yes:
		w := p.Workload
		out.Report(markAssumed(p, newFinding(p, w.Object, w.Object.Get("spec", "template", "spec", "bootstrap", "dataSecretName"), fmt.Sprintf(
			"new machines will fail to boot within 11 hours unless the pool's rollout completes first, so make sure that the rollout is not stuck or paused. "+
				"New machines boot with payload %s, but the HyperShift operator renews only the token for %s",
			bootHash.Value, refreshedPayloadName(p)))))
	}
}}

// bootsFromUnrefreshedSecret returns whether machines may still be created with the Secret that the
// MachineDeployment references, although the operator refreshes the token of another one. That is so
// during an unfinished rollout, and in the state CompletedDrift, in which the operator maintains the
// Secrets of the last completed rollout:
//
//	MachineDeployment       user-data-workers-8d3fc104  new machines boot from this Secret
//	last completed rollout  user-data-workers-c3481e6f  the operator refreshes only this one
func bootsFromUnrefreshedSecret(p *nodepool.Pool) nodepool.Answer {
	bootHash, completedHash := p.Evidence.Hashes.Deployed, p.Evidence.Hashes.Completed
	bootsOtherThanCompleted := completedHash.Known && completedHash.Value != bootHash.Value
	refreshedHashUnknown := p.EffectiveHash == ""
	stateUnknown := p.State == nodepool.Undetermined || p.State == ""
	switch {
	case p.State == nodepool.CompletedDrift && bootsOtherThanCompleted:
		return nodepool.Yes
	case refreshedHashUnknown && stateUnknown:
		return nodepool.Unknown
	case p.Rollout.Complete == nodepool.No:
		return nodepool.Yes
	case p.Rollout.Complete == nodepool.Yes:
		return nodepool.No
	}
	return nodepool.Unknown
}

func refreshedPayloadName(p *nodepool.Pool) string {
	if p.EffectiveHash == "" {
		return "a newer payload"
	}
	return "payload " + p.EffectiveHash
}

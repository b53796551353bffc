package nodepool

import (
	"time"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/conditions"
)

const (
	// oldTokenLifetime is how far ahead the operator sets the expiry of a token that it retires.
	oldTokenLifetime = 2 * time.Hour
	// maxClockSkew is how far the operator's clock may be ahead of ours.
	maxClockSkew = time.Minute
)

// replacementBegan returns when the operator began to replace the workload's user data Secret. It is zero
// unless the payload is changing, so that a Secret which is missing for any other reason counts at once.
// One reconcile does all this, and a watch can look between any two of its steps:
//
//  1. It sets the old token to expire in two hours, and deletes the old user data Secret.
//  2. It creates the token and the user data Secret of the new payload.
//  3. It points the MachineDeployment or MachineSet at the new Secret.
//  4. It writes the NodePool's conditions.
func (secret bootstrapSecret) replacementBegan(p *Pool) time.Time {
	if p.Workload == nil || p.Workload.Reference != secret.name {
		return time.Time{}
	}
	if p.isPausedOrBlocked() {
		return time.Time{} // The operator gets no further than step 1, which it may repeat at each attempt.
	}

	began := p.tokenSwapBegan()
	if began.IsZero() && p.requestsOtherRelease() {
		began = conditions.FieldEditedAt(p.Object, "spec", "release")
	}
	if !p.Timer().Reached(began.Add(-maxClockSkew)) {
		return time.Time{} // No operator has written that time.
	}
	return began
}

// tokenSwapBegan dates the first two steps by the pool's tokens, or returns zero.
func (p *Pool) tokenSwapBegan() time.Time {
	old, found := p.Secret(TokenSecret, p.Workload.Hash)
	if !found {
		return time.Time{}
	}

	var created time.Time
	for _, s := range p.Secrets {
		if s.isUnexpiringToken() && s.Created.After(old.Created) && s.Created.After(created) {
			created = s.Created
		}
	}
	if !created.IsZero() || old.Expires.IsZero() {
		return created
	}

	// Some operators move the expiry at each attempt. If one has failed, it has still written the conditions.
	retired := old.Expires.Add(-oldTokenLifetime)
	if reported := p.updateReportedAt(); !reported.IsZero() && reported.Before(retired) {
		return reported
	}
	return retired
}

func (p *Pool) requestsOtherRelease() bool {
	requested := p.Versions.Requested
	return requested.Set() && p.Workload.Version != "" && !requested.Is(p.Workload.Version)
}

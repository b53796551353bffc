package nodepool

import (
	"time"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/hypershift/reconcile"
)

// secretPredictor predicts what happens to a NodePool's Secrets. Each ignition payload has a token and
// a user-data Secret, and the HyperShift operator keeps or removes them. After a new spec.config:
//
//	the new payload  effective  each reconcile creates or refreshes its Secrets
//	the old payload  completed  the reconcile retires it: the token gets an expiry, the user data is deleted
//	any older one               the janitor, a separate controller, removes its Secrets
//
// The deployed payload is the one that the MachineDeployment references: first the old, then the new.
// A payload is identified by its hash, which ends the names of its Secrets.
// Some platforms keep the old user data, and the janitor does not run on all; see retention.go.
type secretPredictor struct {
	pool *Pool
	// stop is where and why the next reconcile ends early, as at a pause. It is zero if it runs to its end.
	stop reconcile.Stop
	// useByName caches the results of useOf.
	useByName map[string]secretUse
}

func newSecretPredictor(p *Pool) secretPredictor {
	return secretPredictor{pool: p, stop: p.whereNextReconcileStops(), useByName: map[string]secretUse{}}
}

// outcome follows the order in which the operator works: it maintains the effective Secrets, then
// retires the completed ones, and leaves the rest to the janitor. w is one guess at the effective, deployed
// and completed payload, and says whether the janitor runs on this platform.
func (sp secretPredictor) outcome(s secretRef, w *possibleWorld) secretOutcome {
	switch {
	case !sp.stop.Step.WritesSecrets():
		return sp.outcomeWhileStopped(s, w)
	case s.name == SecretName(s.role, sp.pool.Name, w.Effective):
		return sp.outcomeOfEffective(s, w)
	case !sp.exists(s, w):
		return sp.outcomeIfAbsent(s, w)
	case sp.isRetiredByReconcile(s, w) && !sp.isRetainedByPlatform(s):
		return sp.outcomeOfRetired(s)
	case s.hasExpiry():
		return sp.outcomeOfExpiringToken(s)
	case mayHaveUnreadExpiry(s, w):
		return unreadExpiryOutcome
	case !s.isInInput() && s.hasHash(w.DeployedHash) && !sp.isRetiredByReconcile(s, w):
		// Only a newer payload could end this, and an input without Secrets shows no sign of one.
		return sp.outcomeOfUnmaintainedDeployed(w)
	case !w.Janitor:
		return sp.outcomeWithoutJanitor(s, w)
	}
	return sp.outcomeWithJanitor(s, w)
}

func (sp secretPredictor) outcomeOfEffective(s secretRef, w *possibleWorld) secretOutcome {
	switch {
	case s.hasExpiry():
		return secretOutcome{Fate: Kept, because: "the operator maintains this Secret, and removes its expiry annotation at the next reconcile"}
	case s.isInInput():
		return secretOutcome{Fate: Kept, because: "the operator keeps this Secret up to date on every reconcile"}
	case sp.pool.inputHasAllSecrets():
		return secretOutcome{Fate: Created, because: "this Secret does not exist yet, and the operator creates it at the next reconcile"}
	case w.Effective == w.DeployedHash, w.Effective == w.CompletedHash: // It was in use, so it probably exists.
		return secretOutcome{Fate: Kept, because: "the operator keeps this Secret up to date on every reconcile"}
	}
	return secretOutcome{Fate: Created, because: "the operator creates this Secret at the next reconcile if it is missing"}
}

// exists reports whether a Secret is in the input, or is assumed to exist. That is so for the Secrets of the
// deployed and the completed payload, unless the input has all Secrets.
func (sp secretPredictor) exists(s secretRef, w *possibleWorld) bool {
	wasInUse := s.hasHash(w.DeployedHash) || s.hasHash(w.CompletedHash)
	return s.isInInput() || wasInUse && !sp.pool.inputHasAllSecrets()
}

var unreadExpiryOutcome = secretOutcome{Fate: UnknownFate, because: "the operator may have set this Secret to expire when the unfinished rollout began"}

// mayHaveUnreadExpiry is true of the completed payload's token if the input lacks it, and another payload is deployed.
func mayHaveUnreadExpiry(s secretRef, w *possibleWorld) bool {
	isUnreadToken := s.role == TokenSecret && !s.isInInput()
	return isUnreadToken && s.hasHash(w.CompletedHash) && w.DeployedHash != "" && w.deployedDiffersFromCompleted()
}

// outcomeIfAbsent handles a Secret that does not exist, and that no reconcile creates.
func (sp secretPredictor) outcomeIfAbsent(s secretRef, w *possibleWorld) secretOutcome {
	switch {
	case s.hasHash(w.DeployedHash):
		return secretOutcome{Fate: Missing, because: sp.pool.WorkloadName() + " needs this Secret, but the Secret does not exist, and the operator maintains only those of another payload"}
	case s.hasHash(w.CompletedHash):
		return secretOutcome{Fate: Deleted, because: "this Secret belongs to the last completed rollout, and was already deleted"}
	}
	return secretOutcome{Fate: UnknownFate, because: "this Secret is not in the input, and the operator does not maintain it"}
}

// outcomeOfUnmaintainedDeployed handles the Secrets of the deployed payload when another is the effective one.
func (sp secretPredictor) outcomeOfUnmaintainedDeployed(w *possibleWorld) secretOutcome {
	if w.State == SupersededRollout { // The pool was edited during a rollout.
		return secretOutcome{Fate: Kept, because: "the operator cleans up this Secret once " + sp.pool.WorkloadName() + " no longer references it"}
	}
	return secretOutcome{Fate: Kept, because: "the operator keeps this Secret because " + sp.pool.WorkloadName() + " references it, but does not refresh it"}
}

// isRetiredByReconcile reports whether a requested change makes the operator expire or delete s.
func (sp secretPredictor) isRetiredByReconcile(s secretRef, w *possibleWorld) bool {
	hasUnfinishedChange := w.Outdated
	return s.hasHash(w.CompletedHash) && w.retiresCompletedSecrets(hasUnfinishedChange)
}

func (sp secretPredictor) isRetainedByPlatform(s secretRef) bool {
	isUserData := s.role != TokenSecret
	return isUserData && sp.pool.retainsUserData()
}

// outcomeOfRetired returns what a reconcile does to a Secret of the completed payload.
func (sp secretPredictor) outcomeOfRetired(s secretRef) secretOutcome {
	switch {
	case s.role == TokenSecret && s.hasExpiry():
		return sp.outcomeOfExpiringToken(s)
	case s.role == TokenSecret:
		return secretOutcome{Fate: Expiring, because: "the next reconcile sets this Secret to expire in 2 hours, because a requested change replaces its payload"}
	}
	return secretOutcome{Fate: Deleted, because: "the next reconcile deletes this Secret, because a requested change replaces its payload"}
}

func (sp secretPredictor) outcomeOfExpiringToken(s secretRef) secretOutcome {
	expires := s.observed.Expires
	at := ""
	if !expires.IsZero() {
		at = expires.Format(time.RFC3339)
	}

	switch {
	case !s.observed.Expired(sp.pool.Timer().NowFor(expires)):
		return secretOutcome{Fate: Expiring, expiresAt: at, because: "the ignition server deletes this Secret after the time in its expiry annotation"}
	case expires.IsZero():
		return secretOutcome{Fate: ExpiredFate, because: "the expiry annotation is not a valid time, so the ignition server treats this Secret as expired and deletes it on its next check"}
	}
	return secretOutcome{Fate: ExpiredFate, expiresAt: at, because: "this Secret has expired, and the ignition server deletes it on its next check, which can take hours"}
}

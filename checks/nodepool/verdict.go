package nodepool

import (
	"slices"
	"time"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/hypershift/reconcile"
)

// secretOutcome is what happens to a Secret in one possible world (one combination of values for the
// operator's unknown inputs).
type secretOutcome struct {
	Fate
	expiresAt, because string
}

// verdictOn returns the verdict on a Secret of the input that has only this outcome.
func (o secretOutcome) verdictOn(s *Secret) Verdict {
	return Verdict{Name: s.Name, Role: s.Role, Hash: s.Hash, Observed: true, Fate: o.Fate, At: o.expiresAt, Because: []string{o.because}}
}

// predictSecrets predicts what happens to each token and user-data Secret of a pool.
func predictSecrets(p *Pool, possible []*possibleWorld) []Verdict {
	sp := newSecretPredictor(p)
	out := []Verdict{}
	for _, s := range secretsToPredict(p, possible) {
		out = append(out, sp.verdict(s, possible))
	}
	return out
}

// secretPredictor predicts what happens to a NodePool's Secrets. Each ignition payload has a token and
// a user-data Secret, and the HyperShift operator treats them by the payload's role. After a new spec.config:
//
//	the new payload  effective  each reconcile creates or refreshes its Secrets
//	the old payload  completed  the reconcile retires it: the token gets an expiry, the user data is deleted
//	any older one               the janitor, a separate controller, removes its Secrets
//
// The deployed payload is the one that the MachineDeployment references: first the old, then the new.
// Some platforms keep the old user data, and the janitor does not run on all; see retention.go.
type secretPredictor struct {
	pool *Pool
	// stop is the step at which the next reconcile ends.
	stop reconcile.Stop
	// useByName caches the results of useOf.
	useByName map[string]secretUse
}

func newSecretPredictor(p *Pool) secretPredictor {
	return secretPredictor{pool: p, stop: p.whereNextReconcileStops(), useByName: map[string]secretUse{}}
}

// verdict merges a Secret's outcomes in all possible worlds. If they differ, it lists each as a
// possibility.
func (sp secretPredictor) verdict(s secretRef, possible []*possibleWorld) Verdict {
	v := Verdict{Name: s.name, Role: s.role, Hash: s.hash, Observed: s.isInInput()}
	var outcomes []secretOutcome
	for _, w := range possible {
		if outcome := sp.outcome(s, w); !slices.Contains(outcomes, outcome) {
			outcomes = append(outcomes, outcome)
		}
	}

	same := !slices.ContainsFunc(outcomes, func(outcome secretOutcome) bool { return outcome.Fate != outcomes[0].Fate })
	v.Fate = UnknownFate
	if same {
		v.Fate = outcomes[0].Fate
		v.At = outcomes[0].expiresAt
	}

	for _, outcome := range outcomes {
		text := outcome.because
		if !same && outcome.Fate != UnknownFate {
			text = "possibly " + string(outcome.Fate) + ": " + text
		}
		if !slices.Contains(v.Because, text) {
			v.Because = append(v.Because, text)
		}
	}

	v.Because = append(v.Because, sp.reasonsInEveryWorld(s)...)
	return v
}

// reasonsInEveryWorld returns the reasons that apply in every world.
func (sp secretPredictor) reasonsInEveryWorld(s secretRef) []string {
	var out []string
	if !s.isInInput() && !sp.pool.inputHasAllSecrets() {
		out = append(out, "this Secret is expected but was not seen, because the input does not have all Secrets of namespace "+sp.pool.ControlPlaneNamespace)
	}
	if sp.pool.Paused() {
		out = append(out, "while the pool is paused, the operator only cleans up old Secrets")
	}
	return out
}

// outcome follows the order in which the operator works: it maintains the effective Secrets, then
// retires the completed ones, and leaves the rest to secret cleanup (the janitor).
func (sp secretPredictor) outcome(s secretRef, w *possibleWorld) secretOutcome {
	switch {
	case !sp.stop.Step.WritesSecrets():
		return sp.outcomeWhileStopped(s, w)
	case s.name == SecretName(s.role, sp.pool.Name, w.Effective):
		return sp.outcomeOfEffective(s, w)
	case !s.isInInput():
		return sp.outcomeIfAbsent(s, w)
	case sp.isRetiredByReconcile(s, w) && !sp.isRetainedByPlatform(s):
		return sp.outcomeOfRetired(s)
	case s.hasExpiry():
		return sp.outcomeOfExpiringToken(s)
	case !w.Janitor:
		return sp.outcomeWithoutJanitor(s, w)
	}
	return sp.outcomeWithJanitor(s, w)
}

// outcomeWhileStopped applies while reconciles stop before they write Secrets. Only the janitor and the
// ignition server still act.
func (sp secretPredictor) outcomeWhileStopped(s secretRef, w *possibleWorld) secretOutcome {
	assumedToExist := s.hasHash(w.deployedHash()) && !sp.pool.inputHasAllSecrets()
	switch {
	case !s.isInInput() && !assumedToExist:
		return sp.outcomeIfAbsentWhileStopped(s, w)
	case s.hasExpiry():
		return sp.outcomeOfExpiringToken(s)
	case sp.stop.Step.StopsJanitor():
		return secretOutcome{Fate: Kept, because: "this Secret is neither refreshed nor cleaned up while " + sp.stop.Message}
	case sp.pool.silentStop.Step.StopsJanitor(): // a mistake in the spec that the reconcile does not reach, but the janitor does
		return secretOutcome{Fate: Kept, because: "this Secret is neither refreshed nor cleaned up while " + sp.pool.silentStop.Message}
	case !w.Janitor:
		return sp.outcomeWithoutJanitor(s, w)
	}
	return sp.outcomeWithJanitor(s, w)
}

// outcomeIfAbsentWhileStopped handles a Secret that the input lacks, and that no reconcile will create.
func (sp secretPredictor) outcomeIfAbsentWhileStopped(s secretRef, w *possibleWorld) secretOutcome {
	needed := s.hasHash(w.deployedHash()) || s.hasHash(w.Effective)
	mayExistUnseen := s.hasHash(w.completedHash()) && !sp.pool.inputHasAllSecrets()
	if needed && !mayExistUnseen {
		return secretOutcome{Fate: Missing, because: "this Secret is needed, but is not created while " + sp.stop.Message}
	}
	return sp.outcomeIfAbsent(s, w)
}

func (sp secretPredictor) outcomeOfEffective(s secretRef, w *possibleWorld) secretOutcome {
	switch {
	case s.hasExpiry():
		return secretOutcome{Fate: Kept, because: "the operator maintains this Secret, and removes its expiry annotation at the next reconcile"}
	case s.isInInput():
		return secretOutcome{Fate: Kept, because: "the operator keeps this Secret up to date on every reconcile"}
	case sp.pool.inputHasAllSecrets():
		return secretOutcome{Fate: Created, because: "this Secret does not exist yet, and the operator creates it at the next reconcile"}
	case w.Effective == w.deployedHash(), w.Effective == w.completedHash():
		return secretOutcome{Fate: Kept, because: "the operator keeps this Secret up to date on every reconcile"}
	}
	return secretOutcome{Fate: Created, because: "the operator creates this Secret at the next reconcile if it is missing"}
}

// outcomeIfAbsent handles a Secret of the deployed or completed hash that the input lacks. Unless the
// input has all Secrets, it assumes that the Secret exists.
func (sp secretPredictor) outcomeIfAbsent(s secretRef, w *possibleWorld) secretOutcome {
	ofDeployedPayload := s.hasHash(w.deployedHash())
	ofCompletedPayload := s.hasHash(w.completedHash())

	switch {
	case sp.pool.inputHasAllSecrets() && ofDeployedPayload:
		return secretOutcome{Fate: Missing, because: sp.pool.WorkloadName() + " needs this Secret, but the Secret does not exist, and the operator maintains only those of another payload"}
	case sp.pool.inputHasAllSecrets() && ofCompletedPayload:
		return secretOutcome{Fate: Deleted, because: "this Secret belongs to the last completed rollout, and was already deleted"}
	case sp.isRetiredByReconcile(s, w):
		if !sp.isRetainedByPlatform(s) {
			return sp.outcomeOfRetired(s)
		}
		return secretOutcome{Fate: Kept, because: "on this platform, the operator keeps the user data of the last completed rollout while machines may use it"}
	case ofDeployedPayload:
		return sp.outcomeOfUnmaintainedDeployed(w)
	case ofCompletedPayload && w.hasRolloutHash():
		return secretOutcome{Fate: Kept, because: "the operator keeps the Secrets of the last completed rollout"}
	}
	return secretOutcome{Fate: UnknownFate, because: "this Secret is not in the input, and the operator does not maintain it"}
}

// outcomeOfUnmaintainedDeployed handles the workload's Secrets when another hash is the effective one.
func (sp secretPredictor) outcomeOfUnmaintainedDeployed(w *possibleWorld) secretOutcome {
	if w.State == SupersededRollout {
		return secretOutcome{Fate: Kept, because: "the operator cleans up this Secret once " + sp.pool.WorkloadName() + " no longer references it"}
	}
	return secretOutcome{Fate: Kept, because: "the operator keeps this Secret because " + sp.pool.WorkloadName() + " references it, but does not refresh it"}
}

// isRetiredByReconcile reports whether a requested change makes the operator expire or delete s.
func (sp secretPredictor) isRetiredByReconcile(s secretRef, w *possibleWorld) bool {
	return s.hasHash(w.completedHash()) && w.retiresCompletedSecrets(w.Outdated)
}

func (sp secretPredictor) isRetainedByPlatform(s secretRef) bool {
	return s.role != TokenSecret && sp.pool.retainsUserData()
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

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

// secretPredictor predicts what happens to a pool's Secrets, which is their Fate. Three payload hashes
// matter: the effective one (whose Secrets the operator maintains), the deployed one (which the
// workload references) and the completed one (which last reached all nodes). A secretRef names a
// Secret; its field observed is nil if the input lacks it. Has.Secrets is true if the input has all
// Secrets.
type secretPredictor struct {
	*Pool
	// stop is the step at which the next reconcile ends.
	stop reconcile.Stop
	// useByName caches the results of useOf.
	useByName map[string]secretUse
}

func newSecretPredictor(p *Pool) secretPredictor {
	return secretPredictor{Pool: p, stop: p.whereNextReconcileStops(), useByName: map[string]secretUse{}}
}

// verdict merges a Secret's outcomes in all possible worlds. If they differ, it lists each as a
// possibility.
func (sp secretPredictor) verdict(s secretRef, possible []*possibleWorld) Verdict {
	v := Verdict{Name: s.name, Role: s.role, Hash: s.hash, Observed: s.observed != nil}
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
	if s.observed == nil && !sp.Has.Secrets {
		out = append(out, "this Secret is expected but was not seen, because the input does not have all Secrets of namespace "+sp.ControlPlaneNamespace)
	}
	if sp.Paused() {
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
	case s.name == SecretName(s.role, sp.Name, w.Effective):
		return sp.outcomeOfEffective(s, w)
	case s.observed == nil:
		return sp.outcomeIfAbsent(s, w)
	case sp.isRetiredByReconcile(s, w):
		if outcome, removed := sp.outcomeOfRetired(s); removed {
			return outcome
		}
	}

	if s.observed.Marked { // it has an expiry annotation, which only the effective token loses
		return sp.outcomeOfExpiringToken(s)
	}
	if !w.Janitor {
		return sp.outcomeWithoutJanitor(s, w)
	}
	return sp.outcomeWithJanitor(s, w)
}

// outcomeWhileStopped applies while reconciles stop before they write Secrets. Only the janitor and the
// ignition server still act.
func (sp secretPredictor) outcomeWhileStopped(s secretRef, w *possibleWorld) secretOutcome {
	switch {
	case s.observed == nil:
		if outcome, known := sp.outcomeIfAbsentWhileStopped(s, w); known {
			return outcome
		}
	case s.observed.Marked:
		return sp.outcomeOfExpiringToken(s)
	}

	switch {
	case sp.stop.Step.StopsJanitor():
		return secretOutcome{Kept, "", "this Secret is neither refreshed nor cleaned up while " + sp.stop.Message}
	case sp.silentStop.Step.StopsJanitor(): // a later mistake, which only the janitor reaches
		return secretOutcome{Kept, "", "this Secret is neither refreshed nor cleaned up while " + sp.silentStop.Message}
	case !w.Janitor:
		return sp.outcomeWithoutJanitor(s, w)
	}
	return sp.outcomeWithJanitor(s, w)
}

// outcomeIfAbsentWhileStopped handles a Secret that the input lacks. It returns false if the Secret is
// expected to exist all the same.
func (sp secretPredictor) outcomeIfAbsentWhileStopped(s secretRef, w *possibleWorld) (outcome secretOutcome, known bool) {
	deployed := s.hasHash(w.deployedHash())
	switch {
	case deployed && !sp.Has.Secrets: // the input's Secrets may be incomplete
		return secretOutcome{}, false
	case s.hasHash(w.completedHash()) && !sp.Has.Secrets:
		return sp.outcomeIfAbsent(s, w), true
	case deployed, s.hasHash(w.Effective):
		return secretOutcome{Missing, "", "this Secret is needed, but is not created while " + sp.stop.Message}, true
	}
	return sp.outcomeIfAbsent(s, w), true
}

func (sp secretPredictor) outcomeOfEffective(s secretRef, w *possibleWorld) secretOutcome {
	switch {
	case s.observed != nil && s.observed.Marked:
		return secretOutcome{Kept, "", "the operator maintains this Secret, and removes its expiry annotation at the next reconcile"}
	case s.observed != nil:
		return secretOutcome{Kept, "", "the operator keeps this Secret up to date on every reconcile"}
	case sp.Has.Secrets:
		return secretOutcome{Created, "", "this Secret does not exist yet, and the operator creates it at the next reconcile"}
	case w.Effective == w.deployedHash(), w.Effective == w.completedHash():
		return secretOutcome{Kept, "", "the operator keeps this Secret up to date on every reconcile"}
	}
	return secretOutcome{Created, "", "the operator creates this Secret at the next reconcile if it is missing"}
}

// outcomeIfAbsent handles a Secret of the deployed or completed hash that the input lacks. Unless the
// input has all Secrets, it assumes that the Secret exists.
func (sp secretPredictor) outcomeIfAbsent(s secretRef, w *possibleWorld) secretOutcome {
	ofDeployedPayload := s.hasHash(w.deployedHash())
	ofCompletedPayload := s.hasHash(w.completedHash())

	switch {
	case sp.Has.Secrets && ofDeployedPayload:
		return secretOutcome{Missing, "", sp.WorkloadName() + " needs this Secret, but the Secret does not exist, and the operator maintains only those of another payload"}
	case sp.Has.Secrets && ofCompletedPayload:
		return secretOutcome{Deleted, "", "this Secret belongs to the last completed rollout, and was already deleted"}
	case sp.isRetiredByReconcile(s, w):
		if outcome, removed := sp.outcomeOfRetired(s); removed {
			return outcome
		}
		return secretOutcome{Kept, "", "on this platform, the operator keeps the user data of the last completed rollout while machines may use it"}
	case ofDeployedPayload:
		return sp.outcomeOfUnmaintainedDeployed(w)
	case ofCompletedPayload && w.hasRolloutHash():
		return secretOutcome{Kept, "", "the operator keeps the Secrets of the last completed rollout"}
	}
	return secretOutcome{UnknownFate, "", "this Secret is not in the input, and the operator does not maintain it"}
}

// outcomeOfUnmaintainedDeployed handles the workload's Secrets when another hash is the effective one.
func (sp secretPredictor) outcomeOfUnmaintainedDeployed(w *possibleWorld) secretOutcome {
	if w.State == SupersededRollout {
		return secretOutcome{Kept, "", "the operator cleans up this Secret once " + sp.WorkloadName() + " no longer references it"}
	}
	return secretOutcome{Kept, "", "the operator keeps this Secret because " + sp.WorkloadName() + " references it, but does not refresh it"}
}

// isRetiredByReconcile reports whether a requested change makes the operator expire or delete s.
func (sp secretPredictor) isRetiredByReconcile(s secretRef, w *possibleWorld) bool {
	return s.hasHash(w.completedHash()) && w.retiresCompletedSecrets(w.Outdated)
}

// outcomeOfRetired returns what a reconcile does to a Secret of the completed hash. removed is false
// for user-data that the platform keeps.
func (sp secretPredictor) outcomeOfRetired(s secretRef) (outcome secretOutcome, removed bool) {
	marked := s.observed != nil && s.observed.Marked
	switch {
	case s.role == TokenSecret && marked:
		return sp.outcomeOfExpiringToken(s), true
	case s.role == TokenSecret:
		return secretOutcome{Expiring, "", "the next reconcile sets this Secret to expire in 2 hours, because a requested change replaces its payload"}, true
	case sp.retainsUserData():
		return secretOutcome{}, false
	}
	return secretOutcome{Deleted, "", "the next reconcile deletes this Secret, because a requested change replaces its payload"}, true
}

func (sp secretPredictor) outcomeOfExpiringToken(s secretRef) secretOutcome {
	expires := s.observed.Expires
	at := ""
	if !expires.IsZero() {
		at = expires.Format(time.RFC3339)
	}

	switch {
	case !s.observed.Expired(sp.Timer().NowFor(expires)):
		return secretOutcome{Expiring, at, "the ignition server deletes this Secret after the time in its expiry annotation"}
	case expires.IsZero():
		return secretOutcome{ExpiredFate, "", "the expiry annotation is not a valid time, so the ignition server treats this Secret as expired and deletes it on its next check"}
	}
	return secretOutcome{ExpiredFate, at, "this Secret has expired, and the ignition server deletes it on its next check, which can take hours"}
}

package nodepool

import (
	"slices"
	"time"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/hypershift/reconcile"
)

// fate is a verdict in one world.
type fate struct {
	Fate
	at, because string
}

// joinVerdicts judges every secret in every world and keeps what they agree on.
func joinVerdicts(p *Pool, possible []*possibility) []Verdict {
	j := newJudge(p)
	out := []Verdict{}
	for _, s := range slots(p, possible) {
		out = append(out, j.join(s, possible))
	}
	return out
}

// judge knows the pool that verdicts are about.
type judge struct {
	*Pool
	stop reconcile.Stop
}

func newJudge(p *Pool) judge { return judge{Pool: p, stop: p.nextStop()} }

func (j judge) join(s slot, possible []*possibility) Verdict {
	v := Verdict{Name: s.name, Role: s.role, Hash: s.hash, Observed: s.observed != nil}
	var fates []fate
	for _, w := range possible {
		if f := j.fate(s, w); !slices.Contains(fates, f) {
			fates = append(fates, f)
		}
	}

	same := !slices.ContainsFunc(fates, func(f fate) bool { return f.Fate != fates[0].Fate })
	if v.Fate = UnknownFate; same {
		v.Fate = fates[0].Fate
		v.At = fates[0].at
	}

	for _, f := range fates {
		text := f.because
		if !same {
			text = "possibly " + string(f.Fate) + ": " + text
		}
		if !slices.Contains(v.Because, text) {
			v.Because = append(v.Because, text)
		}
	}

	v.Because = append(v.Because, j.remarks(s)...)
	return v
}

// remarks apply to a verdict whatever the world.
func (j judge) remarks(s slot) []string {
	var out []string
	if s.observed == nil && !j.Has.Secrets {
		out = append(out, "expected, not observed: the input does not contain all secrets of "+j.ControlPlaneNamespace)
	}
	if j.Paused() {
		out = append(out, "the pool is paused: only secret cleanup runs until it is unpaused")
	}
	return out
}

// fate judges one secret in one world, by the order in which the operator
// works: maintenance of the effective hash, clean-up of the completed one, the
// janitor. An expiry mark stays on everything but the effective token.
func (j judge) fate(s slot, w *possibility) fate {
	switch {
	case !j.stop.Step.WritesSecrets():
		return j.unmaintained(s, w)
	case s.name == SecretName(s.role, j.Name, w.Effective):
		return j.effective(s, w)
	case s.observed == nil:
		return j.absent(s, w)
	case j.cleansUp(s, w):
		if f, done := j.cleanup(s); done {
			return f
		}
	}

	if s.observed.Marked {
		return j.marked(s)
	}
	if !w.Janitor {
		return j.unattended(s, w)
	}
	return j.janitor(s, w)
}

// unmaintained is the fate while reconciles end before they touch a secret. Only the janitor
// and the ignition server still act.
func (j judge) unmaintained(s slot, w *possibility) fate {
	switch {
	case s.observed == nil:
		if f, known := j.notWritten(s, w); known {
			return f
		}
	case s.observed.Marked:
		return j.marked(s)
	}

	switch {
	case j.stop.Step.StopsJanitor():
		return fate{Kept, "", "it is neither refreshed nor cleaned up while " + j.stop.Message}
	case j.silentStop.Step.StopsJanitor(): // the janitor skips the step at which reconciles end
		return fate{Kept, "", "it is neither refreshed nor cleaned up while " + j.silentStop.Message}
	case !w.Janitor:
		return j.unattended(s, w)
	}
	return j.janitor(s, w)
}

// notWritten is the fate of an unmaintained secret that the input lacks. It is not known for
// one that is expected to exist.
func (j judge) notWritten(s slot, w *possibility) (f fate, known bool) {
	deployed := s.of(w.deployedHash())
	switch {
	case deployed && !j.Has.Secrets:
		return fate{}, false
	case s.of(w.completedHash()) && !j.Has.Secrets:
		return j.absent(s, w), true
	case deployed, s.of(w.Effective):
		return fate{Missing, "", "it is needed, but is not created while " + j.stop.Message}, true
	}
	return j.absent(s, w), true
}

// effective secrets are made and kept up to date by every pass.
func (j judge) effective(s slot, w *possibility) fate {
	switch {
	case s.observed != nil && s.observed.Marked:
		return fate{Kept, "", "it belongs to the effective hash: the next reconcile removes the expiry annotation"}
	case s.observed != nil:
		return fate{Kept, "", "it belongs to the effective hash, which every reconcile maintains"}
	case j.Has.Secrets:
		return fate{Created, "", "it belongs to the effective hash and does not exist yet: the next reconcile creates it"}
	case w.Effective == w.deployedHash(), w.Effective == w.completedHash():
		return fate{Kept, "", "it belongs to the effective hash, which every reconcile maintains"}
	}
	return fate{Created, "", "it belongs to the effective hash: the next reconcile creates it if it is missing"}
}

// absent secrets belong to the deployed or the completed hash. In a complete
// list the workload's ones are missing and the completed ones are gone; else
// the verdict is an expectation.
func (j judge) absent(s slot, w *possibility) fate {
	ofWorkload := s.of(w.deployedHash())
	ofCompletion := s.of(w.completedHash())

	switch {
	case j.Has.Secrets && ofWorkload:
		return fate{Missing, "", "the workload references this hash, but the secret does not exist and the effective hash differs"}
	case j.Has.Secrets && ofCompletion:
		return fate{Deleted, "", "it belongs to the completed hash and was already deleted"}
	case j.cleansUp(s, w):
		if f, done := j.cleanup(s); done {
			return f
		}
		return fate{Kept, "", "this platform keeps user-data of the completed hash while machines may use it"}
	case ofWorkload:
		return j.deployed(w)
	case ofCompletion && w.dualHash():
		return fate{Kept, "", "secret cleanup keeps the completed hash"}
	}
	return fate{UnknownFate, "", "nothing requires it"}
}

// deployed is the fate of the workload's secrets when another hash is the
// effective one.
func (j judge) deployed(w *possibility) fate {
	if w.State == SupersededRollout {
		return fate{Kept, "", "the workload still references it; secret cleanup removes it once the workload is updated"}
	}
	return fate{Kept, "", "the workload references it, so it is kept, but the operator does not refresh it"}
}

// cleansUp reports whether the pass retires the secret as one of the completed hash.
func (j judge) cleansUp(s slot, w *possibility) bool {
	return s.of(w.completedHash()) && w.cleanupOutdated(w.Outdated)
}

// cleanup is what a pass does to the secrets of the completed hash; done is
// false for user-data that the platform keeps.
func (j judge) cleanup(s slot) (f fate, done bool) {
	marked := s.observed != nil && s.observed.Marked
	switch {
	case s.role == TokenSecret && marked:
		return j.marked(s), true
	case s.role == TokenSecret:
		return fate{Expiring, "", "a change was requested and this is the completed hash: the next reconcile sets it to expire in 2 h"}, true
	case j.retainsUserData():
		return fate{}, false
	}
	return fate{Deleted, "", "a change was requested and this is the completed hash: the next reconcile deletes it"}, true
}

// marked tokens go by their time.
func (j judge) marked(s slot) fate {
	expires := s.observed.Expires
	at := ""
	if !expires.IsZero() {
		at = expires.Format(time.RFC3339)
	}

	switch {
	case !s.observed.Expired(j.Timer().NowFor(expires)):
		return fate{Expiring, at, "it has an expiry annotation: the ignition server deletes it after that time"}
	case expires.IsZero():
		return fate{ExpiredFate, "", "its expiry annotation is unreadable, which counts as expired: the ignition server deletes it on its next check"}
	}
	return fate{ExpiredFate, at, "it has expired: the ignition server deletes it on its next check, which can take hours"}
}

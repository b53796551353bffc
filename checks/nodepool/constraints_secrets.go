package nodepool

import (
	"slices"
	"time"
)

// secretConstraints returns what the pool's Secrets imply during an update about the payload hash that
// the operator wants now (World.H), which no object records. Each constraint rules out some Worlds
// (guesses at the operator's unknown inputs). The Secrets reflect the last reconcile, so they count
// only if that reconcile ran to its end and no input of the payload was edited since.
func secretConstraints(p *Pool) []constraint {
	if !conditionsShowAnyUpdate(p) || !p.lastReconcileIsCurrent() {
		return nil
	}

	newest, ok := p.newestToken()
	if !ok || !p.hasAllTokens() {
		return partialSecretConstraints(p)
	}
	return []constraint{newestTokenBelongsToEffectivePayload(newest, JanitorWorks(p) == Yes)}
}

// newestTokenBelongsToEffectivePayload requires the newest unexpiring token to belong to the effective
// payload (whose Secrets the operator maintains). That must be the deployed one (on the workload) or the
// current one (which the operator would generate now). Without a janitor (secret cleanup), the token of
// an abandoned payload may stay the newest forever.
func newestTokenBelongsToEffectivePayload(newest *Secret, janitorWorks bool) constraint {
	return constraint{
		source: "token secret " + newest.Name + " is the newest one without an expiry annotation",
		inputs: []string{"H"}, kind: circumstantial,
		allows: func(w *World) bool {
			if !w.hasRolloutHash() || !w.deployedAhead() {
				return true // it applies only during a rollout, to operators with a rollout hash
			}

			effective := decideWithoutPath(w).Effective
			if !janitorWorks && effective == w.deployedHash() {
				return true
			}

			if effective != newest.Hash {
				return false
			}
			return effective == w.deployedHash() || effective == w.currentHash()
		},
	}
}

// newestToken returns the unexpiring token Secret whose payload the operator selected last. It returns
// false for a tie, and if the workload has since moved on from that payload, which means that an
// earlier payload was requested again.
func (p *Pool) newestToken() (*Secret, bool) {
	var newest *Secret
	var newestAt time.Time
	unique := false
	for _, s := range p.Secrets {
		selectedAt := p.payloadSelectedAt(s)
		switch {
		case !s.isUnexpiringToken(), selectedAt.IsZero():
			continue
		case newest == nil || selectedAt.After(newestAt):
			newest = s
			newestAt = selectedAt
			unique = true
		case selectedAt.Equal(newestAt):
			unique = false
		}
	}
	return newest, unique && !p.workloadMovedOnFrom(newest.Hash, newestAt)
}

// workloadMovedOnFrom reports whether the workload got the payload after selectedAt, and has another
// one now. An in-place pool shows only which payload its nodes have reached.
func (p *Pool) workloadMovedOnFrom(hash string, selectedAt time.Time) bool {
	w := p.Workload
	if w == nil || w.Hash == hash {
		return false
	}

	hashReachedByNodes, _ := w.Object.Annotation(AnnotationCompleted)
	if hashReachedByNodes == hash && !p.Hashes.Completed.Is(hash) {
		return true
	}

	return slices.ContainsFunc(p.Revisions, func(r *Workload) bool {
		return r.Hash == hash && !r.Object.Get("metadata", "creationTimestamp").Time().Before(selectedAt)
	})
}

// payloadSelectedAt returns when the operator selected a token's payload: when it created the token or,
// if the payload was requested again, when it recreated the user-data. It cannot detect a return to an
// abandoned payload whose user-data the janitor had not yet deleted.
func (p *Pool) payloadSelectedAt(token *Secret) time.Time {
	u, ok := p.Secret(UserDataSecret, token.Hash)
	if ok && u.Created.After(token.Created) {
		return u.Created
	}
	return token.Created
}

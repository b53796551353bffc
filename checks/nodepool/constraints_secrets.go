package nodepool

import (
	"slices"
	"time"
)

// secretConstraints infers from a NodePool's token Secrets which payload the HyperShift operator wants
// during an update. No object records that, but the operator creates a token for each payload that it
// selects, and sets an expiry on those that it retires:
//
//	token-workers-aaaa  created 08:00, has an expiry  the old nodes run this payload
//	token-workers-bbbb  created 09:00                 the MachineDeployment references it: it is deployed
//	token-workers-cccc  created 09:30                 so the operator has moved on to cccc
//
// Each constraint rules out some Worlds, which are guesses at the operator's hashes. The Secrets count
// only if the last reconcile ran to its end, and nothing was edited since.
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

// newestTokenBelongsToEffectivePayload allows the worlds in which the operator would select the payload
// of the newest token. The selected payload is called the effective one.
func newestTokenBelongsToEffectivePayload(newest *Secret, cleansUpSecrets bool) constraint {
	return constraint{
		source:     "token secret " + newest.Name + " is the newest one without an expiry annotation",
		determines: []operatorInput{inputCurrentHash}, kind: circumstantial,
		allows: func(w *World) bool {
			if !w.hasRolloutHash() || !w.deployedAhead() {
				return true // it applies only during a rollout, to operators with a rollout hash
			}

			effective := decideWithoutPath(w).Effective
			if !cleansUpSecrets && effective == w.deployedHash() {
				// Nothing expires the token of an abandoned payload, so it may stay the newest forever.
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

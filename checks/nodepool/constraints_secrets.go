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
	cleansUpSecrets := JanitorWorks(p) == Yes // on KubeVirt, for example, unused Secrets stay
	return []constraint{operatorSelectsNewestToken(newest, cleansUpSecrets)}
}

// operatorSelectsNewestToken allows the Worlds in which the operator selects the newest token's payload.
func operatorSelectsNewestToken(newest *Secret, cleansUpSecrets bool) constraint {
	return constraint{
		observation: "token secret " + newest.Name + " is the newest one without an expiry annotation",
		citedFor:    []operatorInput{inputCurrentHash}, // the report quotes the observation for this hash
		kind:        heuristic,                         // dropped if it conflicts with stronger evidence
		allows: func(w *World) bool {
			if !w.mayKeepOrSupersedeRollout() {
				return true
			}

			switch selected := w.selectedPayload(); selected {
			case w.DeployedHash:
				// The rollout continues. Without cleanup, the token of an abandoned payload may be newer.
				return selected == newest.Hash || !cleansUpSecrets
			case w.CurrentHash:
				// The payload that the operator would generate now supersedes the rollout.
				return selected == newest.Hash
			}
			return false
		},
	}
}

// mayKeepOrSupersedeRollout reports whether a rollout is unfinished, and the operator has a choice of
// payloads. An older one, without a rollout hash, always selects the one that it would generate now.
func (w *World) mayKeepOrSupersedeRollout() bool {
	return w.operatorHasRolloutHash() && w.deployedDiffersFromCompleted()
}

// newestToken returns the unexpiring token Secret whose payload the operator selected last. It returns
// false for a tie, and after a revert: if the pool went from bbbb to cccc and back, the token of cccc is
// the newest, but the operator no longer wants it.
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

// workloadMovedOnFrom reports whether the pool got the payload after selectedAt, and has another
// one now. The workload is its MachineDeployment, or the MachineSet of an in-place pool.
func (p *Pool) workloadMovedOnFrom(hash string, selectedAt time.Time) bool {
	w := p.Workload
	if w == nil || w.Hash == hash {
		return false
	}

	// An in-place pool shows only which payload its nodes have reached. If the NodePool does not record that
	// one as its last completed rollout, they reached it later.
	hashReachedByNodes, _ := w.Object.Annotation(AnnotationCompleted)
	if hashReachedByNodes == hash && !p.Hashes.Completed.Is(hash) {
		return true
	}

	// A MachineDeployment creates a MachineSet when it gets a payload.
	return slices.ContainsFunc(p.Revisions, func(machineSet *Workload) bool {
		createdAt := machineSet.Object.Get("metadata", "creationTimestamp").Time()
		return machineSet.Hash == hash && !createdAt.Before(selectedAt)
	})
}

// payloadSelectedAt returns when the operator selected a token's payload: when it created the token or,
// if the payload was requested again, when it recreated the user-data. It cannot detect a return to an
// abandoned payload whose user-data the operator had not yet deleted.
func (p *Pool) payloadSelectedAt(token *Secret) time.Time {
	u, ok := p.Secret(UserDataSecret, token.Hash)
	if ok && u.Created.After(token.Created) {
		return u.Created
	}
	return token.Created
}

package nodepool

import (
	"slices"
	"time"
)

// secretConstraints draw conclusions from the secrets. They
// speak of the last pass, so they count while its conditions do and nothing that
// payloads are made of was edited since.
func secretConstraints(p *Pool) []constraint {
	if !updateRuns(p) || !p.lastPassStands() {
		return nil
	}

	newest, ok := p.newestToken()
	if !ok || !p.hasAllTokens() {
		return selectionConstraints(p)
	}
	return []constraint{newestIsEffective(newest, JanitorWorks(p) == Yes)}
}

// newestIsEffective holds for two hashes while an update runs: the newest live
// token belongs to the effective hash, and when it is not the deployed one it
// belongs to the hash wanted now. Where no janitor marks the token of a payload
// that was given up, that one may be the newest for ever.
func newestIsEffective(newest *Secret, retired bool) constraint {
	return constraint{
		source: "token secret " + newest.Name + " is the newest one without an expiry annotation",
		about:  []string{"H"}, kind: circumstantial,
		holds: func(w *World) bool {
			if !w.dualHash() || !w.deployedAhead() {
				return true
			}

			effective := outcome(w).Effective
			if !retired && effective == w.deployedHash() {
				return true
			}

			if effective != newest.Hash {
				return false
			}
			return effective == w.deployedHash() || effective == w.currentHash()
		},
	}
}

// newestToken finds the token secret without an expiry mark whose payload was
// selected last. Two of the same time prove nothing, and neither does one that the
// workload had already and left: an earlier payload was asked for again.
func (p *Pool) newestToken() (*Secret, bool) {
	var newest *Secret
	var when time.Time
	unique := false
	for _, s := range p.Secrets {
		selected := p.selected(s)
		switch {
		case !s.liveToken(), selected.IsZero():
			continue
		case newest == nil || selected.After(when):
			newest = s
			when = selected
			unique = true
		case selected.Equal(when):
			unique = false
		}
	}
	return newest, unique && !p.left(newest.Hash, when)
}

// left reports whether the workload got a payload after it was selected, and has
// another one now. An in-place pool tells only which payload its nodes have reached.
func (p *Pool) left(hash string, selected time.Time) bool {
	w := p.Workload
	if w == nil || w.Hash == hash {
		return false
	}

	reached, _ := w.Object.Annotation(AnnotationCompleted)
	if reached == hash && !p.Hashes.Completed.Is(hash) {
		return true
	}

	return slices.ContainsFunc(p.Revisions, func(r *Workload) bool {
		return r.Hash == hash && !r.Object.Get("metadata", "creationTimestamp").Time().Before(selected)
	})
}

// selected is when the payload of a token secret was selected: when the token
// was made, or, for a payload that was asked for again, when its user-data was
// made anew. What stays undetected, where no MachineSet shows it, is a return to a
// payload that was given up before it completed and that the janitor has not looked
// at since.
func (p *Pool) selected(token *Secret) time.Time {
	u, ok := p.Secret(UserDataSecret, token.Hash)
	if ok && u.Created.After(token.Created) {
		return u.Created
	}
	return token.Created
}

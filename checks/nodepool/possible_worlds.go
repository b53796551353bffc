package nodepool

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// narrowWorlds returns the Worlds that fit a NodePool's objects. A World is one guess at all the values that
// the HyperShift operator compares but does not record. Every guess is tried, and those that the pool's
// conditions or Secrets rule out are dropped.
func (p *Pool) narrowWorlds(e Evidence) narrowing {
	secretHashes := lists.FilterMap(p.Secrets, func(s *Secret) (string, bool) { return s.Hash, s.Hash != "" })
	if hash := p.hashOfMissingToken(); hash != "" {
		secretHashes = append(secretHashes, hash)
	}
	janitor := JanitorWorks(p)
	return narrow(func(visit func(*World)) {
		forEachWorld(&e, janitor, secretHashes, p.withMachineStates(visit))
	}, poolConstraints(p))
}

// withMachineStates wraps visit to add what the oldest operator design, generation A, depends on besides
// hashes. If it is unknown whether machines are being replaced, it visits the World once for each answer.
func (p *Pool) withMachineStates(visit func(*World)) func(*World) {
	rewrites := p.rewritesWorkload()
	moving := p.Rollout.Active.possibleValues()
	return func(w *World) {
		if w.Generation != GenerationA {
			visit(w)
			return
		}
		w.None = !p.managesMachines()
		w.Rewrite = rewrites
		for _, isMoving := range moving {
			w.Moving = isMoving
			visit(w)
		}
	}
}

// rewritesWorkload reports whether the next reconcile of generation A writes the workload even if it
// has the current hash.
func (p *Pool) rewritesWorkload() bool {
	w := p.Workload
	if w == nil {
		return false
	}

	hasCustomSecretName := w.Hash != "" && w.Reference != SecretName(UserDataSecret, p.Name, w.Hash)
	return hasCustomSecretName || willSwitchTemplate(p) == Yes
}

// findContradictions describes the observations that exclude each other. A value from --assume may
// contradict a condition, because it is meant to override it. It is reported only if no operator could
// produce it, like one hash for two releases.
func findContradictions(p *Pool, n narrowing) []string {
	conflicts := n.conflicts
	if len(p.Params.Assume) > 0 {
		impossible := lists.Filter(conflicts, func(c constraint) bool { return c.kind == operatorInvariant })
		conflicts = slices.Concat(p.conflictsWithoutAssumptions(), impossible)
	}
	return lists.Distinct(lists.Map(conflicts, func(c constraint) string { return c.observation }))
}

// conflictsWithoutAssumptions repeats the narrowing on a copy of the pool, as if --assume were not given.
func (p *Pool) conflictsWithoutAssumptions() []constraint {
	observed := *p
	observed.Params.Assume = nil
	observed.Evidence = readEvidence(&observed)
	return observed.narrowWorlds(observed.Evidence).conflicts
}

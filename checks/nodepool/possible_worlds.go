package nodepool

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// narrowWorlds works out what the HyperShift operator may do next with a NodePool. The operator decides
// by values that it does not record, such as the hash of the ignition payload that it would generate now.
// A World is one guess at all of them. Every guess is tried, and those that the pool's conditions or
// Secrets rule out are dropped.
func (p *Pool) narrowWorlds(e Evidence) narrowing {
	// The name of each Secret ends in the hash of a payload. A condition may name one more Secret as missing.
	payloadHashes := lists.FilterMap(p.Secrets, func(s *Secret) (string, bool) { return s.Hash, s.Hash != "" })
	if hash := p.hashOfMissingToken(); hash != "" {
		payloadHashes = append(payloadHashes, hash)
	}
	removesUnusedSecrets := JanitorWorks(p)
	allWorlds := func(visit func(*World)) {
		forEachWorld(&e, removesUnusedSecrets, payloadHashes, p.withMachineStates(visit))
	}
	return narrow(allWorlds, poolConstraints(p))
}

// withMachineStates completes each World before visit gets it. Only the oldest operators (GenerationA)
// need that, because their decision also depends on the state of the machines.
func (p *Pool) withMachineStates(visit func(*World)) func(*World) {
	rewrites := p.rewritesWorkload()
	rollingStates := p.Rollout.Active.possibleValues() // both true and false, if it is unknown
	return func(w *World) {
		if w.Generation != GenerationA {
			visit(w)
			return
		}
		platformHasNoMachines := !p.ManagesMachines
		w.None = platformHasNoMachines
		w.Rewrite = rewrites
		for _, machinesAreRolling := range rollingStates {
			w.Moving = machinesAreRolling
			visit(w)
		}
	}
}

// rewritesWorkload reports whether such an operator's next reconcile updates the pool's MachineDeployment
// or MachineSet even if that has the current payload.
func (p *Pool) rewritesWorkload() bool {
	if p.Workload == nil {
		return false
	}

	dataSecretName, payloadHash := p.Workload.Reference, p.Workload.Hash
	hasCustomSecretName := payloadHash != "" && dataSecretName != SecretName(UserDataSecret, p.Name, payloadHash)
	return hasCustomSecretName || willSwitchTemplate(p) == Yes
}

// findContradictions describes the observations that no World fits.
//
// Users pass --assume to override a condition, so a conflict between the two is not reported. An
// assumption is reported only if no operator could produce it, like one hash for two releases.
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

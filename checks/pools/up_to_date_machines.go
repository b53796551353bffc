package pools

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// upToDateByMachine says of each Machine whether it has the pool's spec. It leaves out those of which that is
// unknown.
func (p *Pool) upToDateByMachine() map[*model.Object]bool {
	if p.Object.GroupKind() == model.MachinePoolKind {
		return p.upToDateByInstance()
	}

	answers := map[*model.Object]bool{}
	for _, m := range p.machines {
		if p.comparison.countedAllOutdated {
			answers[m] = p.comparison.upToDate[m] && !isUpdatingInPlace(m)
			continue
		}

		// guessUpToDateByVersion has compared only the versions, which can prove a Machine outdated, but no more.
		hasOtherVersion := !p.comparison.upToDate[m] && runningVersionOf(m) != "" && p.wantedVersion() != ""
		switch reported := Current(m); {
		case hasOtherVersion, reported.False():
			answers[m] = false
		case reported.True():
			answers[m] = true
		}
	}
	return answers
}

// upToDateByInstance is for a MachinePool, whose Machines differ only in their kubelet and their scale set model.
func (p *Pool) upToDateByInstance() map[*model.Object]bool {
	answers := map[*model.Object]bool{}
	outdated := p.outdatedKubelets(lists.Map(p.machines, runningVersionOf))
	for _, m := range p.machines {
		switch {
		case slices.Contains(outdated, runningVersionOf(m)), p.hasOldModel(m):
			answers[m] = false
		case p.comparison.countedAllOutdated && !p.comparison.providerIsUpdating:
			answers[m] = true
		}
	}
	return answers
}

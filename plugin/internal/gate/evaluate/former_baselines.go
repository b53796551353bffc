package evaluate

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/gate"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/poolspec"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/verdict"
)

// formerlyReported returns the verdicts that a baseline of v0.12.0 or earlier has in place of r:
//
//	Today                                          v0.12.0
//	A cluster is deleted.                          Its pools are deleted.
//	A pool may be deleted during the sync.         It rolls.
//	A pool rolls, and its maximum is lowered.      It rolls.
//	A pinned pool may follow an upgrade.           Only the other pools roll.
func (a approver) formerlyReported(r rollout.Rollout) []rollout.Rollout {
	failsGate := func(pool rollout.Rollout) bool { return gate.NeedsApproval(pool) && !a.matcher.Change.Permits(pool) }
	if verdict.IsClusterWithoutMachines(r) {
		return lists.Filter(a.poolsInClusterOf(r), failsGate)
	}
	if upgraded := a.upgradesBesidePin(r); len(upgraded) > 0 {
		return lists.Filter(upgraded, failsGate)
	}
	if former, found := a.former.find(r); found {
		r = former.rollout
		if !hasNewScaleDown(r) {
			return []rollout.Rollout{r}
		}
	}
	return withFormerScaleDown(r, a.matcher.Verdicts)
}

func hasNewScaleDown(r rollout.Rollout) bool {
	return r.GatedScaleDown != nil && r.GatedScaleDown.Former != nil
}

// withFormerScaleDown returns the verdict with the scale-down that v0.12.0 saw, if that was another and
// the pool failed its gate. pools has the verdicts before scale-downs were counted as deletions.
func withFormerScaleDown(r rollout.Rollout, pools []rollout.Rollout) []rollout.Rollout {
	if !hasNewScaleDown(r) {
		return nil
	}
	scaleDown := r.GatedScaleDown
	if scaleDown.Former.Reported {
		r.GatedScaleDown = &poolspec.ScaleDown{To: &scaleDown.Former.To, WithRollout: scaleDown.WithRollout}
		return []rollout.Rollout{r}
	}
	i := slices.IndexFunc(pools, func(p rollout.Rollout) bool { return p.Folder == r.Folder && verdict.KeyOf(&p) == verdict.KeyOf(&r) })
	if i < 0 || !scaleDown.WithRollout {
		return nil
	}
	r.Rolls, r.How, r.Due, r.GatedScaleDown = pools[i].Rolls, pools[i].How, pools[i].Due, nil
	return []rollout.Rollout{r}
}

package cause

import (
	"cmp"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/clock"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/health/internal/steps"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/health/internal/tree"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// Awaited diagnoses the oldest unmet step of a pool that has time left, as if it were late.
// Its Unmet is nil if there is no such step, or if the pool's own diagnosis has one.
func Awaited(in Input, d Diagnosis) Diagnosis {
	var candidates steps.List
	switch {
	case d.Unmet != nil:
	case d.Health == Progressing, d.Health == Deleting:
		candidates = lists.Filter(slices.Concat(in.Reported, in.Waiting), isAwaited)
	case d.Health == Healthy:
		candidates = lists.Filter(in.Waiting, isOpenCondition)
	}
	return explainOldest(in, candidates)
}

// OfMachine diagnoses the step that one Machine is at. Its Unmet is nil if the Machine is at none.
func OfMachine(in Input, m *tree.Object) Diagnosis {
	return explainOldest(in, lists.Filter(slices.Concat(in.Reported, in.Waiting), func(u steps.Unmet) bool { return u.Object == m }))
}

func explainOldest(in Input, candidates steps.List) Diagnosis {
	if len(candidates) == 0 {
		return Diagnosis{}
	}

	// Commands that watch do not show this, so its ages must not make the pool due.
	pool := *in.Pool
	pool.Clock.Timer = clock.Timer{}.At(in.Chains().Now())
	in.Pool = &pool

	oldest := steps.WithCauses(in.Pool, slices.MinFunc(candidates, compareAwaited))
	return explainFailure(in, steps.List{oldest}, nil)
}

// isOpenCondition is true for a controller's complaint that holds no work, and is not old enough to change the health.
func isOpenCondition(u steps.Unmet) bool {
	return u.Effect != steps.ByDesign && u.Condition.Type != "" && u.Condition.Words() != ""
}

func isAwaited(u steps.Unmet) bool {
	switch {
	case u.Effect == steps.BesideWork, u.Effect == steps.ByDesign:
		return false
	case u.Object.IsMachine(), len(u.Causes) > 0:
		return true
	}
	return u.Step != steps.CountMachines && u.Condition.Type != "" // the counts are on the page already
}

// compareAwaited puts faults before waits, and machines before the summaries that repeat them.
func compareAwaited(a, b steps.Unmet) int {
	return cmp.Or(cmp.Compare(awaitedRank(a), awaitedRank(b)), a.Since.Compare(b.Since), cmp.Compare(a.Step, b.Step))
}

func awaitedRank(u steps.Unmet) int {
	switch {
	case u.IsReported() && !u.IsRoutine():
		return 0
	case u.Object.IsMachine():
		return 1
	}
	return 2
}

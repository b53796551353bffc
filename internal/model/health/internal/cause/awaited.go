package cause

import (
	"cmp"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/clock"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/health/internal/steps"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// Awaited diagnoses the oldest unmet step of a pool that has time left, as if it were late.
// Its Unmet is nil if there is no such step, or if the pool's own diagnosis has one.
func Awaited(in Input, d Diagnosis) Diagnosis {
	underway := d.Health == Progressing || d.Health == Deleting
	if !underway || d.Unmet != nil {
		return Diagnosis{}
	}

	candidates := lists.Filter(slices.Concat(in.Reported, in.Waiting), isAwaited)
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

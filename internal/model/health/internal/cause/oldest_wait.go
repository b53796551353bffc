package cause

import (
	"cmp"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/clock"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/health/internal/steps"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/health/internal/tree"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// DiagnoseOldestWait diagnoses the oldest step that is within its time limit, as if it were overdue.
// The result is zero if there is none, or if d already blames a step.
func DiagnoseOldestWait(in Input, d Diagnosis) Diagnosis {
	if d.Unmet != nil {
		return Diagnosis{}
	}

	var candidates steps.List
	switch {
	case d.Health == Progressing, d.Health == Deleting:
		candidates = lists.Filter(slices.Concat(in.Steps.ReportedSteps, in.Steps.WaitingSteps), isWorthShowing)
	case d.Health == Healthy:
		candidates = lists.Filter(in.Steps.WaitingSteps, isRecentProblem)
	}
	return explainOldest(in, candidates)
}

// DiagnoseMachine diagnoses the step that one Machine is at. Its Unmet is nil if the Machine is at none.
func DiagnoseMachine(in Input, m *tree.Object) Diagnosis {
	return explainOldest(in, lists.Filter(slices.Concat(in.Steps.ReportedSteps, in.Steps.WaitingSteps), func(u steps.Unmet) bool { return u.Object == m }))
}

func explainOldest(in Input, candidates steps.List) Diagnosis {
	if len(candidates) == 0 {
		return Diagnosis{}
	}

	// Use a separate timer: watching commands do not show this, so its ages must not trigger a new evaluation.
	pool := *in.Pool
	pool.Clock.Timer = clock.Timer{}.At(in.Pool.ChainReader().Now())
	in.Pool = &pool

	oldest := steps.WithCauses(in.Pool, slices.MinFunc(candidates, compareWaits))
	return explainFailure(in, steps.List{oldest}, nil)
}

// isRecentProblem reports whether a controller reports a problem that is too new to change the health.
func isRecentProblem(u steps.Unmet) bool {
	return !u.IsIntended() && u.Condition.Type != "" && u.Condition.Words() != ""
}

// isWorthShowing reports whether a wait delays the pool, and says more than its machine counts.
func isWorthShowing(u steps.Unmet) bool {
	switch {
	case u.Effect == steps.BlocksNothing, u.IsIntended():
		return false
	case u.Object.IsMachine(), len(u.Causes) > 0:
		return true
	}
	return u.Step != steps.CountMachines && u.Condition.Type != ""
}

// compareWaits puts failures first, then waits of Machines, then those of the pool, each oldest first.
func compareWaits(a, b steps.Unmet) int {
	return cmp.Or(cmp.Compare(waitRank(a), waitRank(b)), a.Since.Compare(b.Since), cmp.Compare(a.Step, b.Step))
}

func waitRank(u steps.Unmet) int {
	switch {
	case u.IsReported() && !u.IsRoutine():
		return 0
	case u.Object.IsMachine():
		return 1
	}
	return 2
}

package cause

import (
	"cmp"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/health/internal/chain"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/health/internal/steps"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/health/internal/tree"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/clock"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/conditions"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// DiagnoseOldestWait tells a user who watches a normal rollout what it is waiting for, such as the Node
// of one Machine. Of the steps that controllers have yet to finish (steps.Unmet), it picks the oldest that
// is worth showing, and explains it in the same way as a failure.
//
// The result is zero if there is none, or if the pool's diagnosis already blames a step for a failure.
func DiagnoseOldestWait(analysis Analysis, diagnosis Diagnosis) Diagnosis {
	if diagnosis.Blamed != nil {
		return Diagnosis{}
	}

	var candidates steps.UnmetList
	switch {
	case diagnosis.Health == Progressing, diagnosis.Health == Deleting:
		candidates = lists.Filter(slices.Concat(analysis.Steps.OverdueOrBlocking, analysis.Steps.StillWaiting), isWorthShowing)
	case diagnosis.Health == Healthy:
		candidates = lists.Filter(analysis.Steps.StillWaiting, isRecentProblem)
	}
	return explainOldest(analysis, slices.DeleteFunc(candidates, func(unmet steps.Unmet) bool { return lagsBehindMachines(analysis.Tree, unmet) }))
}

// SilentProvider returns the provider's object that may be refusing an update although no step is worth showing, or
// nil. A MachinePool need not show the update at all, so it may be Healthy.
func SilentProvider(analysis Analysis, diagnosis, oldestWait Diagnosis) *tree.Object {
	t := analysis.Tree
	switch {
	case oldestWait.Blamed != nil:
		return nil
	case t.IsHostedControlPlane() && diagnosis.Health == Progressing && t.IsRollingOut():
		return t.Pool
	case diagnosis.Health == Progressing, diagnosis.Health == Healthy:
		return t.Infrastructure
	}
	return nil
}

// ProviderWarning returns the latest Warning Event of a SilentProvider, unless the pool has changed since.
// GKE and AWS's scaling groups report a refused update in no other way. The Event does not affect the health, because
// one short outage causes a dozen.
func ProviderWarning(analysis Analysis, provider *tree.Object) (_ chain.Link, found bool) {
	if provider == nil {
		return chain.Link{}, false
	}
	return analysis.Input.ChainReader().LatestWarning(provider, tree.LastActivity(analysis.Tree.PoolLevelObjects...))
}

// lagsBehindMachines reports whether a NodePool still reports a Node as down, although all its Machines show
// a healthy one. The operator copies their conditions a moment after each reboot.
func lagsBehindMachines(t *tree.Tree, unmet steps.Unmet) bool {
	summarizesNodes := t.IsNodePool() && unmet.Object == t.Pool && unmet.Step == steps.JoinNode
	mayLackNode := func(m *tree.Object) bool { return !m.Condition("NodeHealthy").True() }
	return summarizesNodes && t.InputHasAllMachines && !slices.ContainsFunc(t.Machines, mayLackNode)
}

// DiagnoseBlocker is like DiagnoseOldestWait, but only for a fault or a refused eviction. If several machines
// are replaced at a time, the oldest wait may be an ordinary boot.
func DiagnoseBlocker(analysis Analysis, diagnosis Diagnosis) Diagnosis {
	if diagnosis.Blamed != nil || (diagnosis.Health != Progressing && diagnosis.Health != Deleting) {
		return Diagnosis{}
	}
	blockers := lists.Filter(analysis.Steps.OverdueOrBlocking, func(unmet steps.Unmet) bool {
		// The other routine blockers, such as the preflight checks of a control plane, recur with every machine.
		return unmet.ReportAs == steps.Blocking && isWorthShowing(unmet) && (unmet.Step == steps.Drain || !unmet.IsRoutine())
	})
	failedUpdates := lists.Filter(analysis.Steps.StillWaiting, func(unmet steps.Unmet) bool { return unmet.SpecialCase == steps.InPlaceFailure })
	return explainOldest(analysis, append(blockers, failedUpdates...))
}

// DiagnoseMachine diagnoses the step that one Machine is at. Its Blamed is nil if the Machine is at none.
func DiagnoseMachine(analysis Analysis, m *tree.Object) Diagnosis {
	all := slices.Concat(analysis.Steps.OverdueOrBlocking, analysis.Steps.StillWaiting)
	return explainOldest(analysis, lists.Filter(all, func(unmet steps.Unmet) bool { return unmet.Object == m }))
}

func explainOldest(analysis Analysis, candidates steps.UnmetList) Diagnosis {
	if len(candidates) == 0 {
		return Diagnosis{}
	}

	// Reading an age from the pool's timer makes a watching command assess the pool again later. Such
	// commands show no age from this diagnosis, so it uses a copy of the input with a throwaway timer.
	input := *analysis.Input
	input.Clock.Timer = clock.Timer{}.At(analysis.Input.ChainReader().Now())
	analysis.Input = &input

	oldest := steps.WithCauses(analysis.Input, slices.MinFunc(candidates, compareWaits))
	return explainFailure(analysis, steps.UnmetList{oldest}, nil)
}

// isRecentProblem reports whether a controller reports a problem that is too new to change the health.
func isRecentProblem(unmet steps.Unmet) bool {
	controllerExplainsIt := unmet.HasRealCondition() && conditions.UsefulMessage(unmet.Condition) != ""
	return controllerExplainsIt && !unmet.WaitsByDesign()
}

// isWorthShowing reports whether a wait delays the pool, and says more than its machine counts.
func isWorthShowing(unmet steps.Unmet) bool {
	switch {
	case unmet.PoolEffect == steps.BlocksNothing, unmet.WaitsByDesign():
		return false
	case unmet.Object.IsMachine(), len(unmet.Causes) > 0:
		return true
	}
	onlyCountsMachines := unmet.Step == steps.ReachDesiredReplicas
	isReportedByController := unmet.HasRealCondition()
	return isReportedByController && !onlyCountsMachines
}

// compareWaits puts failures first, then waits of Machines, then those of the pool, each oldest first.
func compareWaits(a, b steps.Unmet) int {
	return cmp.Or(cmp.Compare(waitRank(a), waitRank(b)), a.Since.Compare(b.Since), cmp.Compare(a.Step, b.Step))
}

func waitRank(unmet steps.Unmet) int {
	// Some blockers are routine in a normal rollout, such as an eviction that is refused for a while.
	isFailure := unmet.IsOverdueOrBlocking() && !unmet.IsRoutine() || unmet.SpecialCase == steps.InPlaceFailure
	switch {
	case isFailure:
		return 0
	case unmet.Object.IsMachine():
		return 1
	}
	return 2
}

package cause

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/health/internal/chain"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/health/internal/steps"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/health/internal/tree"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/conditions"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// maxOtherFailures is how many failures are named besides the cause.
const maxOtherFailures = 2

// otherFailures picks the few failures that a report shows besides its one cause. For example, the cause
// is a drain that hangs, and the report adds that the drained Node is down.
//
// blamed is the step that was chosen as the cause, and causeChain is what the report already quotes for
// it. evidence has the other abnormal conditions of the pool and its cluster.
func otherFailures(analysis Analysis, blamed steps.Unmet, causeChain, evidence []chain.Link) []chain.Link {
	candidates := causesOfOtherSteps(analysis, blamed)
	for _, link := range evidence {
		if addsInformation(analysis, link, causeChain) {
			candidates = append(candidates, link)
		}
	}
	candidates = append(candidates, workOfUnexplainedStall(analysis, blamed)...)
	newestFirst := func(a, b chain.Link) int { return b.Since.Compare(a.Since) }
	slices.SortStableFunc(candidates, newestFirst)

	// Failures that may explain the blamed step go before unrelated ones.
	candidates = slices.Concat(deadInstanceOrNode(blamed), possiblyDeletedInfrastructure(analysis, blamed), candidates)

	var failures []chain.Link
	for _, link := range candidates {
		isRepeat := slices.ContainsFunc(causeChain, link.Repeats) || slices.ContainsFunc(failures, link.Repeats)
		if !isRepeat && len(failures) < maxOtherFailures {
			failures = append(failures, link)
		}
	}
	return failures
}

// deadInstanceOrNode finds a dead instance or Node, which explains a drain or a volume detachment that hangs.
func deadInstanceOrNode(blamed steps.Unmet) []chain.Link {
	// Hooks, the drain and the volumes come before DeleteInstance, and need a running machine.
	needsMachine := steps.IsDeletion(blamed.Step) && steps.Precedes(blamed.Step, steps.DeleteInstance)
	if !needsMachine || !blamed.Object.IsMachine() {
		return nil
	}

	if c := blamed.Object.Condition("InfrastructureReady"); c.False() {
		return []chain.Link{conditionLink(blamed.Object, c)}
	}
	if c := blamed.Object.Condition("NodeHealthy"); conditions.IsAbnormal(c) {
		return []chain.Link{conditionLink(blamed.Object, c)}
	}
	return nil
}

// causesOfOtherSteps returns the root causes of the other overdue steps. Machines that fail in the same
// way count once.
func causesOfOtherSteps(analysis Analysis, blamed steps.Unmet) []chain.Link {
	type failureKey struct {
		step        steps.Step
		typ, reason string
	}
	keyOf := func(unmet steps.Unmet) failureKey {
		return failureKey{unmet.Step, unmet.Condition.Type, unmet.Condition.Reason}
	}

	var causes []chain.Link
	for _, group := range lists.GroupBy(degradingSteps(analysis), keyOf) {
		if isSeparateFailure(group[0], blamed) {
			causes = append(causes, group[0].RootCause())
		}
	}
	return causes
}

func isSeparateFailure(unmet, blamed steps.Unmet) bool {
	if unmet.IsSimilar(blamed) {
		return false
	}

	switch unmet.ReportAs {
	case steps.Invalid, steps.DedicatedFinding, steps.Blocking:
		return true // These name their own cause: a wrong setting, a failed topology, a reported blocker.
	default:
		// The rest are symptoms, such as a stall. Only on another Machine are they a further failure.
		return unmet.Object.IsMachine() && unmet.Object != blamed.Object
	}
}

// addsInformation reports whether evidence from the pool's own conditions says more than its Machines
// and causeChain do.
func addsInformation(analysis Analysis, link chain.Link, causeChain []chain.Link) bool {
	poolObjects := analysis.Tree.PoolLevelObjects // the pool, its MachineSets and its infrastructure
	i := slices.IndexFunc(poolObjects, func(o *tree.Object) bool { return o.Object == link.Object })
	if i < 0 {
		return true // The condition is that of another object, such as the Cluster.
	}

	outermost := causeChain[len(causeChain)-1]
	machineIsBlamed := outermost.Object.Kind == "Machine"
	c := poolObjects[i].Condition(link.Type)
	switch {
	case conditions.IsActivityType(c), conditions.HasGenericReason(c):
		return false // it names no failure
	case conditions.QuotesMachine(c), c.Role() == conditions.MachineSummary:
		return false // it repeats the machines
	case c.Role() == conditions.ControlPlanePreflight && machineIsBlamed:
		// ControlPlaneComponentsHealthy only sums up the Machines. An error in another check, such as
		// EtcdClusterHealthy, can be a separate problem.
		return conditions.IsFailure(c) && c.Type != "ControlPlaneComponentsHealthy"
	}
	return !slices.ContainsFunc(causeChain, func(quoted chain.Link) bool { return quoted.Reason == c.Reason })
}

// workOfUnexplainedStall quotes a condition such as RollingOut=True if the pool stalls for no known
// reason, so that the report at least says what it was doing.
func workOfUnexplainedStall(analysis Analysis, blamed steps.Unmet) []chain.Link {
	unexplained := blamed.ReportAs == steps.Stalled && len(blamed.Causes) == 0
	if blamed.Object != analysis.Tree.Pool || !unexplained {
		return nil
	}

	running := analysis.Input.RunningWork()
	return running[:min(len(running), 1)]
}

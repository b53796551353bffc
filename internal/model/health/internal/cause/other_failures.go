package cause

import (
	"slices"
	"time"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/conditions"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/health/internal/chain"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/health/internal/steps"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/health/internal/tree"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

const (
	// maxOtherFailures is how many failures are named besides the cause.
	maxOtherFailures = 2
	// minEvidenceAge is how long a condition must have been abnormal to be worth quoting.
	minEvidenceAge = 10 * time.Minute
)

// collectEvidence lists the conditions of a failing pool and its cluster that have long been abnormal.
// It supplements the blamed step: the first reported piece of unfinished work, which is shown as the
// cause.
func collectEvidence(in Input) []chain.Link {
	evidence := poolLevelEvidence(in)

	// If a machine gives no reason for its step, a provider's condition on it may.
	if blamed := in.Steps.ReportedSteps[0]; blamed.Kind == steps.Stalled && blamed.Object.IsMachine() {
		for _, c := range blamed.Object.AbnormalConditions() {
			if c.Role() == conditions.ProviderDefined {
				evidence = append(evidence, conditionLink(blamed.Object, c))
			}
		}
	}

	for _, failure := range clusterFailures(in) {
		evidence = append(evidence, failure[0])
	}

	if len(in.Tree.Machines) > 0 {
		for _, check := range in.Tree.HealthChecksOf(in.Tree.Machines[0]) {
			if c := check.Condition("RemediationAllowed"); c.False() {
				evidence = append(evidence, conditionLink(check, c))
			}
		}
	}
	return evidence
}

// poolLevelEvidence lists the lasting abnormal conditions of the pool, its MachineSets and its
// provider's object.
func poolLevelEvidence(in Input) []chain.Link {
	stalled := in.Steps.ReportedSteps.AnyReported(func(u steps.Unmet) bool { return u.Kind == steps.Stalled })

	var evidence []chain.Link
	for _, o := range in.Tree.PoolLevelObjects {
		for _, c := range o.AbnormalConditions() {
			// Running work is worth quoting only when it does not advance.
			isRunningWork := c.Role() == conditions.Progress && c.Type != "Deleting"
			switch {
			case isRunningWork && !stalled:
				continue
			case in.Tree.IsEvaluatedByCaller(o, c) && !c.EndsPass():
				continue // the caller's rules decide, unless it stops HyperShift's operator
			case in.Pool.Clock.Timer.Reached(c.Changed.Add(minEvidenceAge)):
				evidence = append(evidence, conditionLink(o, c))
			}
		}
	}
	return evidence
}

// otherFailures picks the failures to show besides the cause: those that causeChain does not mention,
// the newest first.
func otherFailures(in Input, blamed steps.Unmet, causeChain, evidence []chain.Link) []chain.Link {
	candidates := causesOfOtherSteps(in, blamed)
	for _, link := range evidence {
		if addsInformation(in, link, causeChain) {
			candidates = append(candidates, link)
		}
	}
	candidates = append(candidates, workOfUnexplainedStall(in, blamed)...)
	slices.SortStableFunc(candidates, func(a, b chain.Link) int { return b.Since.Compare(a.Since) })

	// Failures that may explain the blamed step go before unrelated ones.
	candidates = slices.Concat(deadInstanceOrNode(blamed), possiblyDeletedInfrastructure(in, blamed), candidates)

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
	needsMachine := steps.IsDeletion(blamed.Step) && blamed.Step < steps.DeleteInstance
	if !needsMachine || !blamed.Object.IsMachine() {
		return nil
	}

	if c := blamed.Object.Condition("InfrastructureReady"); c.False() {
		return []chain.Link{conditionLink(blamed.Object, c)}
	}
	if c := blamed.Object.Condition("NodeHealthy"); c.Open() {
		return []chain.Link{conditionLink(blamed.Object, c)}
	}
	return nil
}

func causesOfOtherSteps(in Input, blamed steps.Unmet) []chain.Link {
	type failureKey struct {
		step        steps.Step
		typ, reason string
	}
	keyOf := func(u steps.Unmet) failureKey { return failureKey{u.Step, u.Condition.Type, u.Condition.Reason} }

	var causes []chain.Link
	for _, group := range lists.GroupBy(degradingSteps(in), keyOf) {
		if isSeparateFailure(group[0], blamed) {
			causes = append(causes, group[0].Cause())
		}
	}
	return causes
}

func isSeparateFailure(u, blamed steps.Unmet) bool {
	if u.IsSimilar(blamed) {
		return false
	}

	switch u.Kind {
	case steps.Invalid, steps.ReportedByCaller, steps.Blocking:
		return true
	default:
		// A stall or a pool-level summary only repeats the blamed failure.
		return u.Object.IsMachine() && u.Object != blamed.Object
	}
}

// addsInformation reports whether evidence from the pool's own conditions says more than its Machines
// and causeChain do.
func addsInformation(in Input, link chain.Link, causeChain []chain.Link) bool {
	i := slices.IndexFunc(in.Tree.PoolLevelObjects, func(o *tree.Object) bool { return o.Object == link.Object })
	if i < 0 {
		return true
	}

	c := in.Tree.PoolLevelObjects[i].Condition(link.Type)
	switch {
	case c.Activity(), c.Generic():
		return false // it names no failure
	case conditions.QuotesMachine(c), c.Role() == conditions.MachineSummary:
		return false // it repeats the machines
	case c.Role() == conditions.Preflight && causeChain[len(causeChain)-1].Object.Kind == "Machine":
		// A control plane Machine is already the cause, so a preflight condition matters only if it is
		// a different error.
		return c.Fault() && c.Type != "ControlPlaneComponentsHealthy"
	}
	return !slices.ContainsFunc(causeChain, func(quoted chain.Link) bool { return quoted.Reason == c.Reason })
}

// workOfUnexplainedStall names the running work of a pool that stalls without any cause.
func workOfUnexplainedStall(in Input, blamed steps.Unmet) []chain.Link {
	unexplained := blamed.Kind == steps.Stalled && len(blamed.Causes) == 0
	if blamed.Object != in.Tree.Pool || !unexplained {
		return nil
	}

	running := in.Pool.RunningWork()
	return running[:min(len(running), 1)]
}

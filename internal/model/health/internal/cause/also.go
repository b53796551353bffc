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
	// maxAlso is how many failures beside the cause are named.
	maxAlso = 2
	// evidenceAge is how long a condition must have been abnormal to be worth quoting.
	evidenceAge = 10 * time.Minute
)

// collectEvidence lists what has long been abnormal in the pool and its cluster, whether or not it is a step.
func collectEvidence(in Input) []chain.Link {
	evidence := ownerEvidence(in)

	// A machine that is silent about its step may have a provider's condition that is not.
	if first := in.Reported[0]; first.Kind == steps.Stalled && first.Object.IsMachine() {
		for _, c := range first.Object.Abnormal() {
			if c.Role() == conditions.Unlisted {
				evidence = append(evidence, linkOf(first.Object, c))
			}
		}
	}

	for _, failure := range clusterFailures(in) {
		evidence = append(evidence, failure[0])
	}

	if len(in.Machines) > 0 {
		for _, check := range in.HealthChecksOf(in.Machines[0]) {
			if c := check.Condition("RemediationAllowed"); c.False() {
				evidence = append(evidence, linkOf(check, c))
			}
		}
	}
	return evidence
}

func ownerEvidence(in Input) []chain.Link {
	stalled := in.Reported.Reports(func(u steps.Unmet) bool { return u.Kind == steps.Stalled })

	var evidence []chain.Link
	for _, o := range in.Owners {
		for _, c := range o.Abnormal() {
			// Running work is worth quoting only when it does not advance.
			runs := c.Role() == conditions.Progress && c.Type != "Deleting"
			switch {
			case runs && !stalled:
				continue
			case in.Ignores(o, c) && !c.EndsPass():
				continue // the caller's rules know whether it matters
			case in.Clock.Timer.Reached(c.Changed.Add(evidenceAge)):
				evidence = append(evidence, linkOf(o, c))
			}
		}
	}
	return evidence
}

// otherFailures lists the failures that the chain of the cause does not tell, the newest first.
func otherFailures(in Input, first steps.Unmet, cause, evidence []chain.Link) []chain.Link {
	candidates := otherSteps(in, first)
	for _, link := range evidence {
		if standsAlone(in, link, cause) {
			candidates = append(candidates, link)
		}
	}
	candidates = append(candidates, stalledWork(in, first)...)
	slices.SortStableFunc(candidates, func(a, b chain.Link) int { return b.Since.Compare(a.Since) })

	// What may explain the step goes before what only fails beside it.
	candidates = slices.Concat(deadMachine(first), unseenInfrastructure(in, first), candidates)

	var also []chain.Link
	for _, link := range candidates {
		told := slices.ContainsFunc(cause, link.Repeats) || slices.ContainsFunc(also, link.Repeats)
		if !told && len(also) < maxAlso {
			also = append(also, link)
		}
	}
	return also
}

// deadMachine finds a dead instance or Node, which explains a drain or a volume that does not end.
func deadMachine(first steps.Unmet) []chain.Link {
	needsMachine := steps.OfDeletion(first.Step) && first.Step < steps.DeleteInstance
	if !needsMachine || !first.Object.IsMachine() {
		return nil
	}

	if c := first.Object.Condition("InfrastructureReady"); c.False() {
		return []chain.Link{linkOf(first.Object, c)}
	}
	if c := first.Object.Condition("NodeHealthy"); c.Open() {
		return []chain.Link{linkOf(first.Object, c)}
	}
	return nil
}

// otherSteps has the cause of each other way in which the pool is late.
func otherSteps(in Input, first steps.Unmet) []chain.Link {
	type way struct {
		step        steps.Step
		typ, reason string
	}
	wayOf := func(u steps.Unmet) way { return way{u.Step, u.Condition.Type, u.Condition.Reason} }

	var causes []chain.Link
	for _, group := range lists.Groups(degrading(in), wayOf) {
		if isSeparateFailure(group[0], first) {
			causes = append(causes, group[0].Cause())
		}
	}
	return causes
}

func isSeparateFailure(u, first steps.Unmet) bool {
	if u.Resembles(first) {
		return false
	}

	switch u.Kind {
	case steps.Invalid, steps.Ruled, steps.Blocking:
		return true
	default:
		// Silence and the owners' summaries are the same failure, seen from further away.
		return u.Object.IsMachine() && u.Object != first.Object
	}
}

// standsAlone reports whether a piece of evidence says something that the machines do not.
func standsAlone(in Input, link chain.Link, cause []chain.Link) bool {
	i := slices.IndexFunc(in.Owners, func(o *tree.Object) bool { return o.Object == link.Object })
	if i < 0 {
		return true
	}

	c := in.Owners[i].Condition(link.Type)
	switch {
	case c.Activity(), c.Generic():
		return false // it names no failure
	case conditions.QuotesMachine(c), c.Role() == conditions.MachineSummary:
		return false // it repeats the machines
	case c.Role() == conditions.Preflight && cause[len(cause)-1].Object.Kind == "Machine":
		return c.Fault() && c.Type != "ControlPlaneComponentsHealthy"
	}
	return !slices.ContainsFunc(cause, func(told chain.Link) bool { return told.Reason == c.Reason })
}

// stalledWork names the work of a pool that stalls without any cause.
func stalledWork(in Input, first steps.Unmet) []chain.Link {
	unexplained := first.Kind == steps.Stalled && len(first.Causes) == 0
	if first.Object != in.Tree.Pool || !unexplained {
		return nil
	}

	running := in.RunningWork()
	return running[:min(len(running), 1)]
}

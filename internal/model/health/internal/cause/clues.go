package cause

import (
	"cmp"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/conditions"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/health/internal/chain"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/health/internal/steps"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/health/internal/tree"
)

// clue is a condition, failure field or Event outside the cause chain that may explain an overdue step.
// The step often reports only that it waits, while another object says why. Clues change neither the
// health nor the cause.
type clue struct {
	chain.Evidence
	isKnownError bool
}

// findClues lists the evidence that can explain a diagnosis, the best first.
func findClues(in Input, d Diagnosis) []clue {
	if !lacksExplanation(in, d) {
		return nil
	}

	var clues []clue
	for _, e := range evidenceAround(in, *d.Unmet) {
		if e.Source == chain.FromCondition {
			e.Message = chain.Sanitize(withoutMachineItems(in, e.Condition))
		}

		c := clue{Evidence: e, isKnownError: in.IsKnownError(e.Link, d.Unmet.Step)}
		inChain := slices.ContainsFunc(d.Chain, func(link chain.Link) bool { return saySameThing(link, e.Link) })
		if !inChain && addsToCause(c, d) && isRelevantNow(in, e) {
			clues = append(clues, c)
		}
	}

	slices.SortStableFunc(clues, func(a, b clue) int { return cmp.Compare(b.rank(), a.rank()) })
	return clues
}

// rank puts every known error above all other evidence.
func (c clue) rank() chain.Significance {
	if c.isKnownError {
		return c.Significance + chain.ReportsError
	}
	return c.Significance
}

// lacksExplanation reports whether an overdue step names neither an error nor its own obstacle.
func lacksExplanation(in Input, d Diagnosis) bool {
	u := d.Unmet
	switch {
	case u == nil, !u.IsOverdue(), d.ExternalCause != nil:
		return false
	case u.IsTerminalFailure, u.Remedy != "":
		return false // it has specific advice
	case u.Step == steps.Unpause, u.Step == steps.Drain:
		return false // its own message names the obstacle
	}
	return !slices.ContainsFunc(d.Chain, func(link chain.Link) bool {
		return link.Significance == chain.ReportsError || in.IsKnownError(link, u.Step)
	})
}

// causeIsVague reports whether the cause only says that something is missing.
func (d Diagnosis) causeIsVague() bool {
	cause := d.Chain[0]
	if cause.Significance < chain.ReportsDetails {
		return true
	}
	return cause.Type != "" && tree.Condition{Reason: cause.Reason}.Generic()
}

// evidenceAround returns the evidence of the step's object, the pool and the cluster, the nearest
// first. It skips other machines, which fail for their own reasons.
func evidenceAround(in Input, u steps.Unmet) []chain.Evidence {
	near := slices.Concat(u.Object.WithProviderObjects(), []*tree.Object{u.Object.Node}, in.Tree.PoolLevelObjects, in.Tree.Infrastructure.Subtree())

	var all []chain.Evidence
	for _, o := range tree.DistinctNonNil(near...) {
		for _, e := range chain.EvidenceOf(o) {
			if !in.Tree.IsEvaluatedByCaller(o, e.Condition) {
				all = append(all, e)
			}
		}
	}

	if !steps.IsDeletion(u.Step) {
		all = append(all, chain.EvidenceOfFormerMachines(in.Tree)...)
	}

	clusterLevel := append(in.Tree.ClusterInfrastructure.Subtree(), in.Tree.Cluster)
	for _, o := range tree.DistinctNonNil(clusterLevel...) {
		if !slices.Contains(near, o) {
			all = append(all, chain.EvidenceOf(o)...)
		}
	}
	return all
}

// withoutMachineItems returns a condition's message without the items that repeat Machines of the
// input. A v1beta2 message is a list whose items begin with "* ".
func withoutMachineItems(in Input, c tree.Condition) string {
	if len(in.Tree.Machines) == 0 {
		return c.Words()
	}
	if c.Role() == conditions.MachineSummary || conditions.QuotesMachine(c) {
		return ""
	}

	var kept []string
	for item := range strings.SplitSeq("\n"+c.Words(), "\n* ") {
		repeatsMachine := strings.HasPrefix(item, "Machine ") || strings.HasPrefix(item, "Machines ")
		if item = strings.TrimSpace(item); item != "" && !repeatsMachine {
			kept = append(kept, item)
		}
	}
	return strings.Join(kept, "; ")
}

func saySameThing(link, other chain.Link) bool {
	if link.SameCondition(other) {
		return true
	}
	if link.Message == "" {
		return false
	}
	return strings.Contains(link.Message, other.Message) || strings.Contains(other.Message, link.Message)
}

// addsToCause is true for an error, and for other details only if the cause is vague.
func addsToCause(c clue, d Diagnosis) bool {
	switch {
	case c.Message == "", c.Condition.Activity():
		return false
	case c.Significance == chain.ReportsError:
		return true
	case c.Object.Kind == "Cluster" && c.Source == chain.FromCondition:
		return false // the Cluster's conditions also summarize other pools
	case c.isKnownError:
		return true
	case c.Significance < chain.ReportsDetails, !d.causeIsVague():
		return false
	case c.Source == chain.FromCondition:
		// Only a provider's own condition with a specific reason adds to a vague cause.
		return c.Condition.Role() == conditions.ProviderDefined && !c.Condition.Generic()
	}
	return true
}

// isRelevantNow rejects an expired Event, evidence older than the last machine's join, and a wait that
// has just begun.
func isRelevantNow(in Input, e chain.Evidence) bool {
	if !in.Pool.ChainReader().IsCurrent(e) || in.Tree.MachineJoinedSince(e.Time()) {
		return false
	}
	if e.Source != chain.FromCondition || e.Significance == chain.ReportsError {
		return true
	}
	return in.Pool.Clock.Timer.Reached(e.Since.Add(minEvidenceAge))
}

// withClues adds the best clue to the other failures. A known error goes first, and selects the advice
// if the cause is vague.
func withClues(in Input, d Diagnosis) Diagnosis {
	clues := findClues(in, d)
	if len(clues) == 0 {
		return d
	}

	if best := clues[0]; best.isKnownError {
		others := slices.DeleteFunc(d.OtherFailures, func(link chain.Link) bool { return saySameThing(link, best.Link) })
		others = others[:min(len(others), maxOtherFailures-1)]
		d.OtherFailures = slices.Insert(others, 0, best.Link)
		if d.causeIsVague() {
			d.LikelyReason = &best.Link
		}
		return d
	}

	// Add only one line, so that the advice stays on the first screen.
	if len(d.OtherFailures) == 0 {
		d.OtherFailures = []chain.Link{clues[0].Link}
	}
	return d
}

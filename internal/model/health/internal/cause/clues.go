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

// A step often says only that it waits, while another object of the pool says why. This file ranks
// the evidence outside the chain. It changes neither the health nor the cause.

// clue is a piece of evidence that may explain a late step.
type clue struct {
	chain.Evidence
	// recognized is true if its words name a known kind of error.
	recognized bool
}

// findClues lists the evidence that can explain a diagnosis, the best first.
func findClues(in Input, d Diagnosis) []clue {
	if !lacksExplanation(in, d) {
		return nil
	}

	var clues []clue
	for _, e := range evidenceAround(in, *d.Unmet) {
		if e.Source == chain.FromCondition {
			e.Message = chain.Printable(ownItems(in, e.Condition))
		}

		c := clue{Evidence: e, recognized: in.Recognizes(e.Link, d.Unmet.Step)}
		told := slices.ContainsFunc(d.Chain, func(link chain.Link) bool { return overlaps(link, e.Link) })
		if !told && tellsOfFailure(c, d) && fitsInTime(in, e) {
			clues = append(clues, c)
		}
	}

	slices.SortStableFunc(clues, func(a, b clue) int { return cmp.Compare(b.strength(), a.strength()) })
	return clues
}

func (c clue) strength() chain.Weight {
	if c.recognized {
		return c.Weight + chain.Failed
	}
	return c.Weight
}

// lacksExplanation is false if the chain has an error, or the step names its own obstacle.
func lacksExplanation(in Input, d Diagnosis) bool {
	u := d.Unmet
	switch {
	case u == nil, !u.IsLate(), d.Outside != nil:
		return false
	case u.Terminal, u.Remedy != "":
		return false
	case u.Step == steps.Unpause, u.Step == steps.Drain:
		return false
	}
	return !slices.ContainsFunc(d.Chain, func(link chain.Link) bool { return link.Weight == chain.Failed || in.Recognizes(link, u.Step) })
}

// onlyWaits reports whether the cause says no more than that something is missing.
func (d Diagnosis) onlyWaits() bool {
	cause := d.Chain[0]
	if cause.Weight < chain.Explained {
		return true
	}
	return cause.Type != "" && tree.Condition{Reason: cause.Reason}.Generic()
}

// evidenceAround is that of the step's object, the pool and the cluster, the nearest first. Other
// machines fail for reasons of their own.
func evidenceAround(in Input, u steps.Unmet) []chain.Evidence {
	near := slices.Concat(u.Object.WithParts(), []*tree.Object{u.Object.Node}, in.Owners, in.Infrastructure.Subtree())

	var all []chain.Evidence
	for _, o := range tree.Present(near...) {
		for _, e := range chain.EvidenceOf(o) {
			if !in.Ignores(o, e.Condition) {
				all = append(all, e)
			}
		}
	}

	if !steps.OfDeletion(u.Step) {
		all = append(all, chain.FormerEvidence(in.Tree)...)
	}

	above := append(in.ClusterInfrastructure.Subtree(), in.Cluster)
	for _, o := range tree.Present(above...) {
		if !slices.Contains(near, o) {
			all = append(all, chain.EvidenceOf(o)...)
		}
	}
	return all
}

// ownItems is a message without the items that repeat Machines of the input. In v1beta2, one
// message lists everything that is wrong, each item behind a star.
func ownItems(in Input, c tree.Condition) string {
	if len(in.Machines) == 0 {
		return c.Words()
	}
	if c.Role() == conditions.MachineSummary || conditions.QuotesMachine(c) {
		return ""
	}

	var own []string
	for item := range strings.SplitSeq("\n"+c.Words(), "\n* ") {
		repeatsMachine := strings.HasPrefix(item, "Machine ") || strings.HasPrefix(item, "Machines ")
		if item = strings.TrimSpace(item); item != "" && !repeatsMachine {
			own = append(own, item)
		}
	}
	return strings.Join(own, "; ")
}

func overlaps(told, other chain.Link) bool {
	if told.SameCondition(other) {
		return true
	}
	if told.Message == "" {
		return false
	}
	return strings.Contains(told.Message, other.Message) || strings.Contains(other.Message, told.Message)
}

func tellsOfFailure(c clue, d Diagnosis) bool {
	switch {
	case c.Message == "", c.Condition.Activity():
		return false
	case c.Weight == chain.Failed:
		return true
	case c.Object.Kind == "Cluster" && c.Source == chain.FromCondition:
		return false // it sums up other pools
	case c.recognized:
		return true
	case c.Weight < chain.Explained, !d.onlyWaits():
		return false
	case c.Source == chain.FromCondition:
		return c.Condition.Role() == conditions.Unlisted && !c.Condition.Generic()
	}
	return true
}

// fitsInTime is false for what has expired, has not kept a machine from joining, or may pass in a moment.
func fitsInTime(in Input, e chain.Evidence) bool {
	if !in.Chains().IsCurrent(e) || in.JoinedSince(e.Time()) {
		return false
	}
	if e.Source != chain.FromCondition || e.Weight == chain.Failed {
		return true
	}
	return in.Clock.Timer.Reached(e.Since.Add(evidenceAge))
}

// withClues adds the best clues to the failures beside the cause. A known error goes first and,
// if the cause only waits, chooses the advice.
func withClues(in Input, d Diagnosis) Diagnosis {
	clues := findClues(in, d)
	if len(clues) == 0 {
		return d
	}

	if best := clues[0]; best.recognized {
		others := slices.DeleteFunc(d.Also, func(link chain.Link) bool { return overlaps(link, best.Link) })
		d.Also = slices.Insert(others[:min(len(others), maxAlso-1)], 0, best.Link)
		if d.onlyWaits() {
			d.Clue = &best.Link
		}
		return d
	}

	// One line leaves room for the advice on the first screen.
	if len(d.Also) == 0 {
		d.Also = []chain.Link{clues[0].Link}
	}
	return d
}

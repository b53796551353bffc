package cause

import (
	"cmp"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/health/internal/chain"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/health/internal/steps"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/health/internal/tree"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/conditions"
)

// clue is a condition, failure message or Event that may explain an overdue step.
type clue struct {
	evidence chain.Evidence
	// isKnownError is true if the message matches an error for which there is a fix, such as a used-up quota.
	isKnownError bool
}

// withClues improves a diagnosis whose cause names no error. For example, a Machine only says that it
// waits for its instance, while an Event about its deleted predecessor says InstanceLimitExceeded. That
// Event is then listed first among the other failures, and selects the advice as the LikelyReason.
// The health and the cause stay as they are.
func withClues(analysis Analysis, diagnosis Diagnosis) Diagnosis {
	if !lacksExplanation(analysis, diagnosis) {
		return diagnosis
	}
	clues := findClues(analysis, diagnosis)
	if len(clues) == 0 {
		return diagnosis
	}

	best := clues[0].evidence.Link
	if clues[0].isKnownError {
		others := slices.DeleteFunc(diagnosis.OtherFailures, func(link chain.Link) bool { return saySameThing(link, best) })
		others = others[:min(len(others), maxOtherFailures-1)]
		diagnosis.OtherFailures = slices.Insert(others, 0, best)
		if diagnosis.causeIsVague() {
			diagnosis.LikelyReason = &best
		}
		return diagnosis
	}

	// Add only one line, so that the advice stays on the first screen.
	if len(diagnosis.OtherFailures) == 0 {
		diagnosis.OtherFailures = []chain.Link{best}
	}
	return diagnosis
}

// lacksExplanation reports whether an overdue step names neither an error nor its own obstacle.
func lacksExplanation(analysis Analysis, diagnosis Diagnosis) bool {
	unmet := diagnosis.Blamed // the step at which the pool fails, such as creating an instance
	switch {
	case unmet == nil, !unmet.IsOverdue(), diagnosis.ExternalCause != nil:
		return false
	case unmet.IsTerminalFailure, unmet.Remedy != "":
		return false // it has specific advice
	case unmet.Step == steps.Unpause, unmet.Step == steps.Drain:
		return false // its own message names the obstacle
	}
	return !slices.ContainsFunc(diagnosis.Chain, func(link chain.Link) bool {
		return link.Significance == chain.ReportsError || analysis.IsKnownError(link, unmet.Step)
	})
}

// NewMachineFailsSilently reports whether a new machine is overdue, and no object reports an error.
func NewMachineFailsSilently(analysis Analysis, diagnosis Diagnosis) bool {
	if diagnosis.Health != Stuck || !lacksExplanation(analysis, diagnosis) || diagnosis.LikelyReason != nil {
		return false
	}
	unmet := diagnosis.Blamed
	hasRegistered := unmet.Object.IsMachine() && (unmet.Object.HasJoined() || unmet.Object.Node != nil)
	return !hasRegistered && slices.Contains([]steps.Step{steps.BootstrapData, steps.CreateInstance, steps.JoinNode}, unmet.Step)
}

// findClues lists the evidence that adds to a diagnosis, the best first.
func findClues(analysis Analysis, diagnosis Diagnosis) []clue {
	var clues []clue
	for _, evidence := range evidenceAround(analysis, *diagnosis.Blamed) {
		candidate := clue{evidence: evidence, isKnownError: analysis.IsKnownError(evidence.Link, diagnosis.Blamed.Step)}
		alreadyShown := slices.ContainsFunc(diagnosis.Chain, func(link chain.Link) bool { return saySameThing(link, evidence.Link) })
		if !alreadyShown && addsToCause(candidate, diagnosis) && isRelevantNow(analysis, evidence) && !mayBeOwnEtcdMember(evidence, diagnosis.Blamed.Object) {
			clues = append(clues, candidate)
		}
	}

	slices.SortStableFunc(clues, func(a, b clue) int { return cmp.Compare(b.rank(), a.rank()) })
	return clues
}

// mayBeOwnEtcdMember reports whether a single member without a Machine appeared while this Machine was joining.
// Cluster API matches members by Node, so that is an effect of the missing Node, and not its cause.
func mayBeOwnEtcdMember(e chain.Evidence, waiting *tree.Object) bool {
	isUnmatched := strings.Count(e.Message, "does not have a corresponding") == 1 || strings.Contains(e.Message, "members does not match the list")
	return isUnmatched && waiting.IsMachine() && waiting.LacksNode() && !e.Since.Before(waiting.CreatedAt)
}

// rank is the significance of the evidence, in which an error outranks details, and those a bare wait.
// Known errors get a bonus.
func (c clue) rank() chain.Significance {
	const knownErrorBonus = chain.ReportsError // the highest significance
	if c.isKnownError {
		return c.evidence.Significance + knownErrorBonus
	}
	return c.evidence.Significance
}

// causeIsVague reports whether the cause only says that something is missing.
func (d Diagnosis) causeIsVague() bool {
	cause := d.Chain[0] // the chain leads from the root cause back to the pool
	if cause.Significance < chain.ReportsDetails {
		return true
	}
	isCondition := cause.Type != ""
	return isCondition && conditions.HasGenericReason(tree.Condition{Reason: cause.Reason})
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

// addsToCause reports whether a clue is worth a line in the report. An error is. Mere details are
// only if the cause is vague.
func addsToCause(candidate clue, diagnosis Diagnosis) bool {
	evidence := candidate.evidence
	switch {
	case evidence.Message == "":
		return false
	case conditions.IsActivityType(evidence.Condition):
		return false // a condition such as Updating only says that work goes on
	case evidence.Significance == chain.ReportsError:
		return true
	case evidence.Object.Kind == "Cluster" && evidence.Source == chain.FromCondition:
		return false // the Cluster's conditions also summarize other pools
	case candidate.isKnownError:
		return true
	}
	return givesOwnDetails(evidence) && diagnosis.causeIsVague()
}

// givesOwnDetails excludes bare waits, and Cluster API's conditions, which mostly repeat the providers'.
func givesOwnDetails(evidence chain.Evidence) bool {
	if evidence.Significance < chain.ReportsDetails {
		return false
	}
	if evidence.Source != chain.FromCondition {
		return true
	}
	return evidence.Condition.Role() == conditions.ProviderDefined && !conditions.HasGenericReason(evidence.Condition)
}

// isRelevantNow rejects an expired Event, evidence older than the last machine's join, and a wait that
// has just begun.
func isRelevantNow(analysis Analysis, e chain.Evidence) bool {
	if !analysis.Input.ChainReader().IsCurrent(e) || analysis.Tree.MachineJoinedSince(e.Time()) {
		return false
	}
	isWaitingCondition := e.Source == chain.FromCondition && e.Significance != chain.ReportsError
	if !isWaitingCondition {
		return true
	}
	return analysis.Input.Clock.Timer.Reached(e.Since.Add(minEvidenceAge))
}

package cause

import (
	"slices"
	"time"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/health/internal/chain"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/health/internal/steps"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/health/internal/tree"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/timestamps"
)

// explainFailure blames one of the overdue steps, which are sorted in the order of a machine's life,
// and builds its cause chain: what objects report about it, the root cause first.
func explainFailure(analysis Analysis, overdue steps.UnmetList, evidence []chain.Link) Diagnosis {
	blamed := stepToBlame(overdue)
	since, objectCount := countSimilar(blamed, overdue)

	// The last link quotes the step's own object. If the provider gives no details, a Warning Event of
	// the Machine may.
	links := blamed.Chain()
	stepObjectLink := &links[len(links)-1]
	if !chain.RootCauseIsAtLeast(blamed.Causes, chain.ReportsDetails) && blamed.Object.IsMachine() {
		*stepObjectLink = analysis.Input.ChainReader().WithWarning(blamed.Object, *stepObjectLink)
	}
	stepObjectLink.SimilarCount = objectCount - 1

	diagnosis := Diagnosis{Since: since, Chain: links, Blamed: &blamed, StepCause: links[0]}
	external := findExternalCause(analysis, blamed, diagnosis.StepCause)
	diagnosis.Controllers = external.controllers
	if len(external.links) > 0 {
		diagnosis.ExternalCause = external.links[0].Object
		diagnosis.Chain = slices.Concat(external.links, []chain.Link{diagnosis.StepCause})
	}

	diagnosis.OtherFailures = otherFailures(analysis, blamed, diagnosis.Chain, evidence)
	return diagnosis
}

// stepToBlame returns the first overdue step, unless a stuck deletion explains it. For example, a new
// machine that merely waits may need the host of an old one.
func stepToBlame(overdue steps.UnmetList) steps.Unmet {
	first := overdue[0]
	failsBeforeAnyMachine := steps.Precedes(first.Step, steps.BootstrapData)
	hasOwnError := first.RootCause().Significance == chain.ReportsError
	if failsBeforeAnyMachine || hasOwnError {
		return first
	}

	for _, unmet := range overdue {
		if !steps.IsDeletion(unmet.Step) {
			continue
		}
		// A deletion explains a failure to provision only if it got stuck earlier. It outranks any step after
		// the join, whichever began first.
		firstIsAfterJoin := steps.Precedes(steps.JoinNode, first.Step)
		deletionIsOlder := unmet.Since.Before(first.Since)
		if firstIsAfterJoin || deletionIsOlder {
			return unmet
		}
	}
	return first
}

// countSimilar counts the objects that are overdue for the same reason as first, and returns the
// earliest start.
func countSimilar(first steps.Unmet, overdue steps.UnmetList) (since time.Time, objects int) {
	seen := map[*tree.Object]bool{}
	for _, unmet := range overdue {
		if first.IsSimilar(unmet) {
			seen[unmet.Object] = true
			since = timestamps.Earliest(since, unmet.Since)
		}
	}
	return since, len(seen)
}

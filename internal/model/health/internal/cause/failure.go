package cause

import (
	"slices"
	"time"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/health/internal/chain"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/health/internal/steps"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/health/internal/tree"
)

// explainFailure blames one of the overdue steps, which are sorted in the order of a machine's life,
// and builds its cause chain: what objects report about it, the root cause first.
func explainFailure(in Input, overdue steps.List, evidence []chain.Link) Diagnosis {
	blamed := stepToBlame(overdue)
	since, objectCount := countSimilar(blamed, overdue)

	links := blamed.Chain()
	stepObjectLink := &links[len(links)-1]
	if !chain.CauseIsAtLeast(blamed.Causes, chain.ReportsDetails) && blamed.Object.IsMachine() {
		*stepObjectLink = in.Pool.ChainReader().WithWarning(blamed.Object, *stepObjectLink)
	}
	stepObjectLink.SimilarCount = objectCount - 1

	d := Diagnosis{Since: since, Chain: links, Unmet: &blamed, StepCause: links[0]}
	external, controllers := findExternalCause(in, blamed, d.StepCause)
	d.Controllers = controllers
	if len(external) > 0 {
		d.ExternalCause = external[0].Object
		d.Chain = slices.Concat(external, links[:1])
	}

	d.OtherFailures = otherFailures(in, blamed, d.Chain, evidence)
	return d
}

// stepToBlame returns the first overdue step, unless a stuck deletion explains it. For example, a new
// machine that merely waits may need the host of an old one.
func stepToBlame(overdue steps.List) steps.Unmet {
	first := overdue[0]
	precedesMachines := first.Step < steps.BootstrapData
	if precedesMachines || first.Cause().Significance == chain.ReportsError {
		return first
	}

	for _, u := range overdue {
		if !steps.IsDeletion(u.Step) {
			continue
		}
		followsProvisioning := first.Step > steps.JoinNode
		if followsProvisioning || u.Since.Before(first.Since) {
			return u
		}
	}
	return first
}

// countSimilar counts the objects that are overdue for the same reason as first, and returns the
// earliest start.
func countSimilar(first steps.Unmet, overdue steps.List) (since time.Time, objects int) {
	seen := map[*tree.Object]bool{}
	for _, u := range overdue {
		if first.IsSimilar(u) {
			seen[u.Object] = true
			since = tree.Earliest(since, u.Since)
		}
	}
	return since, len(seen)
}

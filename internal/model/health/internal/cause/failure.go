package cause

import (
	"slices"
	"time"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/health/internal/chain"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/health/internal/steps"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/health/internal/tree"
)

// explainFailure picks the cause among overdue steps, which are sorted by step, and builds its chain.
func explainFailure(in Input, overdue steps.List, evidence []chain.Link) Diagnosis {
	first := stepToBlame(overdue)
	since, objectCount := countSimilar(first, overdue)

	links := first.Chain()
	stepObjectLink := &links[len(links)-1]
	if !chain.CauseIsAtLeast(first.Causes, chain.ReportsDetails) && first.Object.IsMachine() {
		*stepObjectLink = in.ChainReader().WithWarning(first.Object, *stepObjectLink)
	}
	stepObjectLink.SimilarCount = objectCount - 1

	d := Diagnosis{Since: since, Chain: links, Unmet: &first, StepCause: links[0]}
	external, controllers := findExternalCause(in, first, d.StepCause)
	d.Controllers = controllers
	if len(external) > 0 {
		d.ExternalCause = external[0].Object
		d.Chain = slices.Concat(external, links[:1])
	}

	d.OtherFailures = otherFailures(in, first, d.Chain, evidence)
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

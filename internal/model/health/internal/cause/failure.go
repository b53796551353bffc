package cause

import (
	"slices"
	"time"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/health/internal/chain"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/health/internal/steps"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/health/internal/tree"
)

// explainFailure finds the cause among late steps, which are in their order.
func explainFailure(in Input, late steps.List, evidence []chain.Link) Diagnosis {
	first := firstCause(late)
	since, objects := alike(first, late)

	links := first.Chain()
	own := &links[len(links)-1]
	if !chain.Reaches(first.Causes, chain.Explained) && first.Object.IsMachine() {
		*own = in.Chains().WithWarning(first.Object, *own)
	}
	own.Alike = objects - 1

	d := Diagnosis{Since: since, Chain: links, Unmet: &first, StepCause: links[0]}
	outside, controllers := outsideCause(in, first, d.StepCause)
	d.Controllers = controllers
	if len(outside) > 0 {
		d.Outside = outside[0].Object
		d.Chain = slices.Concat(outside, links[:1])
	}

	d.Also = otherFailures(in, first, d.Chain, evidence)
	return d
}

// firstCause is the first late step, unless a deletion is to blame. Machines are created and deleted
// side by side, and a new one that merely waits may wait for the host of an old one.
func firstCause(late steps.List) steps.Unmet {
	first := late[0]
	if first.Step < steps.BootstrapData || first.Cause().Weight == chain.Failed {
		return first
	}

	for _, u := range late {
		if !steps.OfDeletion(u.Step) {
			continue
		}
		if first.Step > steps.JoinNode || u.Since.Before(first.Since) {
			return u
		}
	}
	return first
}

// alike counts the objects that are late in the same way as the first, and says since when.
func alike(first steps.Unmet, late steps.List) (since time.Time, objects int) {
	seen := map[*tree.Object]bool{}
	for _, u := range late {
		if first.Resembles(u) {
			seen[u.Object] = true
			since = tree.Earliest(since, u.Since)
		}
	}
	return since, len(seen)
}

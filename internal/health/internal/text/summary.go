package text

import (
	"fmt"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/health/internal/cause"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/health/internal/tree"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/conditions"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/plural"
)

// Summary describes a pool's machine counts in a sentence.
func Summary(analysis cause.Analysis, health cause.Health) string {
	t := analysis.Tree
	c := t.Counts
	switch {
	case !t.HasStatus():
		return "The input has no status for this pool."
	case t.Deleting() && c.Total != nil:
		return "It is being deleted, with " + countMachines(*c.Total) + " left."
	case t.Deleting():
		return "It is being deleted."
	case t.IsHostedControlPlane() && t.WantsNoMachines:
		return "It is scaled to zero."
	case t.Manager == tree.NoMachines:
		return "It manages no machines."
	case c.Desired == nil && c.Available == nil:
		return "The input does not say how many machines are available."
	case c.Desired == nil:
		return someMachinesAre(*c.Available, *c.Available) + " available."
	case c.Available == nil:
		return "It should have " + countMachines(*c.Desired) + "; the input does not say how many are available."
	case *c.Desired == 0 && *c.Available == 0:
		return emptySummary(c)
	}

	available := someMachinesAre(*c.Available, *c.Desired) + " available"
	if *c.Available > *c.Desired {
		available = fmt.Sprintf("%s available, %d wanted", countMachines(*c.Available), *c.Desired)
	}
	if health == cause.Healthy && t.InPlaceUpdate.TakenBack == nil && !analysis.Input.HidesVersion() {
		return available + " and up to date."
	}
	progress := rolloutProgress(c)
	if existing := machinesInConditions(t); progress == "" && existing > max(*c.Desired, *c.Available) {
		return fmt.Sprintf("%s available, %d wanted.", someMachinesAre(*c.Available, existing), *c.Desired)
	}
	return available + progress + "."
}

// machinesInConditions returns the 4 of a NodePool's "1 of 4 machines are not ready", or 0. Without Machines in
// the input, only such a message shows the extra machine of a surge.
func machinesInConditions(t *tree.Tree) int {
	count := 0
	for _, c := range t.Pool.Conditions() {
		count = max(count, conditions.MachineCountInMessage(c))
	}
	return count
}

func emptySummary(c tree.Counts) string {
	if c.Total == nil || *c.Total == 0 {
		return "It is scaled to zero."
	}
	return "It is scaling to zero, with " + countMachines(*c.Total) + " left."
}

// rolloutProgress continues the summary with the progress of a rollout.
func rolloutProgress(c tree.Counts) string {
	if !tree.KnownGreater(c.Total, c.UpToDate) {
		return ""
	}

	progress := fmt.Sprintf("%d up to date, %d outdated", *c.UpToDate, *c.Total-*c.UpToDate)
	if *c.Total > max(*c.Desired, *c.Available) {
		// During a surge, the parts add up to neither of the numbers before.
		return fmt.Sprintf("; %d exist (%d extra): %s", *c.Total, *c.Total-*c.Desired, progress)
	}
	return "; " + progress
}

func countMachines(n int) string { return plural.Count(n, "machine") }

func machinesAre(n int) string { return plural.Are(n, "machine") }

func someMachinesAre(n, of int) string { return fmt.Sprintf("%d of %s", n, machinesAre(of)) }

package steps

import (
	"fmt"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/health/internal/tree"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// selectorMismatch finds Machines that a MachineSet owns but does not count, because its selector
// misses them. It creates others in their place.
func selectorMismatch(set tree.Set) []observation {
	if len(set.Machines) <= set.Counted {
		return nil
	}
	selector, err := set.Selector()
	if err != nil {
		return nil // the API server does not store such a selector
	}
	missed := lists.Filter(set.Machines, func(m *tree.Object) bool { return !selector.Matches(m.Labels()) })
	if len(missed) == 0 {
		return nil
	}

	message := fmt.Sprintf("selector %s does not match %d of the %d Machines that this MachineSet owns, such as %s",
		selector, len(missed), len(set.Machines), missed[0].Name)
	unmet := Unmet{
		Step:        CreateMachine,
		Object:      set.Object,
		Condition:   tree.Condition{Reason: "SelectorMismatch", Message: message, Value: set.Get("spec", "selector")},
		ReportAs:    Blocking,
		PoolEffect:  ProvesPendingWork,
		SpecialCase: SelectorMismatch,
	}
	return []observation{{unmet: unmet, limit: alreadyOverdue}}
}

package evaluate

import (
	"cmp"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/poolspec"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wellknown"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// Karpenter hashes only spec.template to find drifted nodes, so an edit of spec.disruption marks none. But a wider
// budget can release drift that waits, and a shorter delay can start a consolidation. So only those edits pass that
// make disruption rarer. The defaults here are the same in v1beta1 and v1.

// provisioningFields are read only when Karpenter decides whether and where to add a node.
var provisioningFields = patterns("spec.limits", "spec.weight")

func (c *objectChange) isHarmlessInKarpenter(f field) bool {
	isPool := c.new.Group() == wellknown.KarpenterGroup && (c.new.Kind == "NodePool" || c.new.Kind == "Provisioner")
	switch {
	case !isPool:
		return false
	case f.within(provisioningFields):
		return true
	case !f.within(patterns("spec.disruption")) || !c.showsBothValuesOf("spec.disruption"):
		return false
	case f.is("spec.disruption"): // The whole section is added or removed.
		isMapOrAbsent := (f.old.IsMap() || !f.old.Exists()) && (f.new.IsMap() || !f.new.Exists())
		return isMapOrAbsent && !slices.ContainsFunc(model.Keys(f.old, f.new), c.mayDisruptMore)
	}
	return !c.mayDisruptMore(f.path[2])
}

// mayDisruptMore compares one setting below spec.disruption. An edit of v1beta1's expireAfter never passes, because
// Karpenter 1.0 converts it into a field of the template.
func (c *objectChange) mayDisruptMore(setting string) bool {
	old, changed := c.old.Find("spec", "disruption", setting), c.new.Find("spec", "disruption", setting)
	isPatch := !c.old.Find("spec", "template").Exists() // A Policy, for example, may set only some fields.
	if isPatch && (!old.Exists() || !changed.Exists()) {
		return true // An omitted field need not have its default.
	}

	switch setting {
	case "consolidateAfter":
		return !waitsAtLeastAsLong(old, changed)
	case "consolidationPolicy":
		// Balanced approves only some of the default policy's consolidations.
		staysWithinDefault := isDefaultConsolidation(old) && (isDefaultConsolidation(changed) || changed.Text() == "Balanced")
		return changed.Text() != "WhenEmpty" && !staysWithinDefault // Every policy removes empty nodes.
	case "budgets":
		return !keepsBudgets(old, changed)
	}
	return true
}

// isDefaultConsolidation knows the default policy's name in v1beta1 and in v1.
func isDefaultConsolidation(policy model.Value) bool {
	return !policy.Exists() || policy.Text() == "WhenUnderutilized" || policy.Text() == "WhenEmptyOrUnderutilized"
}

// waitsAtLeastAsLong compares two values of consolidateAfter. Without one, Karpenter does not wait.
func waitsAtLeastAsLong(old, changed model.Value) bool {
	if changed.Text() == "Never" {
		return true
	}
	before, errBefore := time.ParseDuration(cmp.Or(old.Text(), "0s"))
	after, errAfter := time.ParseDuration(cmp.Or(changed.Text(), "0s"))
	return errBefore == nil && errAfter == nil && after >= before
}

// disruptionBudget limits how many nodes Karpenter disrupts at once. The lowest of the active budgets applies.
type disruptionBudget struct {
	// nodes is a number or a percentage.
	nodes string
	// schedule and duration are empty if the budget is always active.
	schedule, duration string
	// reasons is absent if the budget has defaultBudgetReasons.
	reasons model.Value
}

const (
	defaultBudgetNodes = "10%"
	// maxBudgets is the most that Karpenter's schema accepts.
	maxBudgets = 50
)

// keepsBudgets reports whether each old budget has a new one that is at least as strict.
func keepsBudgets(old, changed model.Value) bool {
	if old.Exists() && !old.IsList() || max(len(old.Items()), len(changed.Items())) > maxBudgets {
		return false
	}
	after := readBudgets(changed)
	for _, before := range readBudgets(old) {
		if !slices.ContainsFunc(after, func(b disruptionBudget) bool { return b.isAsStrictAs(before) }) {
			return false
		}
	}
	return true
}

// readBudgets fills in the defaults. Any list, even an empty one, replaces the default budget.
func readBudgets(list model.Value) []disruptionBudget {
	if !list.Exists() {
		return []disruptionBudget{{nodes: defaultBudgetNodes}}
	}
	return lists.Map(list.Items(), func(item model.Value) disruptionBudget {
		if !item.IsMap() { // A variable may stand for any budget.
			return disruptionBudget{nodes: item.Text()}
		}
		return disruptionBudget{
			nodes:    cmp.Or(poolspec.Text(item.Find("nodes")), defaultBudgetNodes),
			schedule: item.Find("schedule").Text(), duration: item.Find("duration").Text(),
			reasons: item.Find("reasons"),
		}
	})
}

func (b disruptionBudget) isAsStrictAs(other disruptionBudget) bool {
	return b.allowsAtMost(other.nodes) && b.isActiveDuring(other) && b.hasReasonsOf(other)
}

// allowsAtMost compares a number with a percentage only if it is 0 or 1, because the pool's size is unknown.
func (b disruptionBudget) allowsAtMost(nodes string) bool {
	ownDigits, ownIsPercentage := strings.CutSuffix(b.nodes, "%")
	otherDigits, otherIsPercentage := strings.CutSuffix(nodes, "%")
	own, errOwn := strconv.Atoi(ownDigits)
	other, errOther := strconv.Atoi(otherDigits)
	switch {
	case b.nodes == nodes, errOwn == nil && own == 0:
		return true
	case errOwn != nil, errOther != nil:
		return false
	case b.nodes == "1":
		return other > 0 // Karpenter rounds a percentage up.
	}
	return ownIsPercentage == otherIsPercentage && own <= other
}

func (b disruptionBudget) isActiveDuring(other disruptionBudget) bool {
	if b.schedule == "" && b.duration == "" {
		return true
	}
	own, errOwn := time.ParseDuration(b.duration)
	required, errRequired := time.ParseDuration(other.duration)
	lastsAsLong := b.duration == other.duration || errOwn == nil && errRequired == nil && own >= required
	return b.schedule == other.schedule && lastsAsLong
}

// defaultBudgetReasons were all reasons until Karpenter v1.16 added Unhealthy, which a budget must name to limit repairs.
var defaultBudgetReasons = []string{"Empty", "Drifted", "Underutilized"}

func (b disruptionBudget) reasonNames() []string {
	if !b.reasons.Exists() {
		return defaultBudgetReasons
	}
	return lists.Map(b.reasons.Items(), model.Value.Text)
}

func (b disruptionBudget) hasReasonsOf(other disruptionBudget) bool {
	if other.reasons.Exists() && !other.reasons.IsList() {
		return false // A variable may stand for any reasons.
	}
	own := lists.Set(b.reasonNames())
	return !slices.ContainsFunc(other.reasonNames(), func(reason string) bool { return !own[reason] })
}

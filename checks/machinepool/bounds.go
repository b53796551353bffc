package machinepool

import (
	"slices"
	"strings"

	"github.com/zclconf/go-cty/cty"
	"github.com/zclconf/go-cty/cty/convert"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/contract"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/fix"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/flow"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/provider"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// bounds says what sets the size of a group in fixed mode.
type bounds struct {
	// needed is true when the desired count does not do it; ignored when that is
	// because of ignore_changes.
	needed, ignored bool
	// exist is true when arguments for the smallest or largest size exist,
	// pinned how certain they are both the number of replicas.
	exist  bool
	pinned flow.Certainty
	// loose are settings that are certainly something else.
	loose []flow.Setting
	// frozen are the limits under ignore_changes.
	frozen []string
}

// unpinned reports limits that must hold a fixed pool at its size, and do not.
func (b bounds) unpinned() bool { return b.needed && b.exist && b.pinned == flow.No }

func (in *Input) boundsOf(sink *flow.Node) bounds {
	view := in.flows().In(sampledMode)
	group := view.Node(sink.Address())
	if !hasDesiredCount(group) || group.Exists() == flow.No {
		return bounds{}
	}
	b := bounds{ignored: group.Ignores(group.Row().Size.Argument)}
	b.needed = b.ignored || unset(group.Settings(group.Row().Size.Argument))
	if b.needed {
		in.addAllBounds(&b, group)
	}
	return b
}

func (in *Input) addAllBounds(b *bounds, group *flow.Node) {
	for _, n := range in.flows().In(sampledMode).Nodes() {
		if n == group || scalerOf(n, group) {
			in.addBounds(b, n)
		}
	}
}

func unset(settings []flow.Setting) bool {
	return !slices.ContainsFunc(settings, func(s flow.Setting) bool { return !s.Unset })
}

// boundArguments returns the pair of arguments that a resource uses for its limits,
// nil for a type without any.
func boundArguments(n *flow.Node) *provider.Bounds {
	if n.Row() == nil || n.Row().Bounds == nil {
		return nil
	}
	limits := n.Row().Bounds
	if limits.Or != nil && !unset(n.Settings(limits.Or.Max)) {
		return limits.Or
	}
	return limits
}

// addBounds judges the limits that one resource has.
func (in *Input) addBounds(b *bounds, n *flow.Node) {
	limits := boundArguments(n)
	if limits == nil {
		return
	}
	low, high := n.Settings(limits.Min), n.Settings(limits.Max)
	if len(low) == 0 || len(high) == 0 {
		return
	}
	b.exist = true
	pinned := flow.Yes
	if frozen := lists.Filter([]string{limits.Min, limits.Max}, n.Ignores); len(frozen) > 0 {
		b.frozen = frozen
		pinned = flow.No
	}
	for _, s := range append(low, high...) {
		c := in.pinned(n, s)
		if c == flow.No {
			b.loose = append(b.loose, s)
		}
		pinned = min(pinned, c)
	}
	b.pinned = max(b.pinned, pinned)
}

// pinned is how certain a limit is the number of replicas in fixed mode.
func (in *Input) pinned(n *flow.Node, s flow.Setting) flow.Certainty {
	v := s.Value
	if !v.IsWhollyKnown() {
		v = s.Usual
	}
	if v.IsWhollyKnown() {
		if size, err := convert.Convert(v, cty.Number); err == nil && size.RawEquals(cty.NumberIntVal(sampleSize)) {
			return flow.Yes
		}
		return flow.No
	}
	view := in.flows().OfIn(contract.Replicas, fixedMode)
	same := view.Node(n.Address())
	limits := boundArguments(n)
	for _, other := range slices.Concat(same.Settings(limits.Min), same.Settings(limits.Max)) {
		if other.Attribute == s.Attribute && view.Of(other.Taint, contract.Replicas) == flow.No {
			return flow.No
		}
	}
	return flow.Maybe
}

func (in *Input) boundsFinding(sink *flow.Node, b bounds) model.Finding {
	at := sink.Resource().Block.DefRange()
	problem := "are under ignore_changes"
	if len(b.loose) > 0 {
		at = b.loose[0].Attribute.NameRange
		problem = "are not var.replicas"
	}
	f := found(at, sink.Address(),
		"while autoscaling is off, the minimum and maximum size of %s %s, and its desired count is not set: the pool ignores spec.replicas", sink.Address(), problem)
	return cure(f, b.advice(), lists.Concat(b.loose, in.pinEdits))
}

// advice says how to make the limits hold a fixed pool at its size.
func (b bounds) advice() string {
	var steps []string
	if len(b.frozen) > 0 {
		steps = append(steps, "take "+enumerate(b.frozen)+" out of ignore_changes")
	}
	if len(b.loose) > 0 {
		names := lists.Map(b.loose, func(s flow.Setting) string { return s.Attribute.Name })
		steps = append(steps, "set "+enumerate(lists.Distinct(names))+" to var.replicas while autoscaling is off")
	}
	return strings.Join(steps, ", and ")
}

// bothModesAdvice says how a group without limits of its own can follow var.replicas and a scaler in turn.
func bothModesAdvice(group *flow.Node) string {
	size := group.Row().Size
	switch {
	case size.Computed:
		return "set " + size.Argument + " = var.autoscaling.enabled ? null : var.replicas, with the scaler's own condition, and do not ignore it"
	case group.File().Provider == "azurerm":
		return "ignore " + size.Argument + ", and keep an autoscale setting while autoscaling is off, with minimum, maximum and default at var.replicas"
	}
	return "use one group for each value of var.autoscaling.enabled, and ignore " + size.Argument + " only in the autoscaled one"
}

// pinEdits makes a limit that is var.autoscaling.min or max conditional.
func (in *Input) pinEdits(s flow.Setting) []model.Edit {
	if s.Expr == nil || !s.Root {
		return nil
	}
	file := in.fileOf(s.Attribute.NameRange)
	if file == nil || file.JSON {
		return nil
	}
	text := string(s.Expr.Range().SliceBytes(file.Source))
	if text != "var.autoscaling.min" && text != "var.autoscaling.max" {
		return nil
	}
	return []model.Edit{fix.Replace(s.Expr.Range(), "var.autoscaling.enabled ? "+text+" : var.replicas")}
}

// unsized reports a group that ignores its desired count and has no limits either.
func (b bounds) unsized() bool { return b.ignored && !b.exist }

func hasDesiredCount(n *flow.Node) bool { return isGroup(n) && n.Row().Size != nil }

func scalerOf(n, group *flow.Node) bool {
	return n.Kind() == provider.Scaler && n.Targets(group) != flow.No
}

// scaledGroup returns a sink as it is while autoscaling is on. It is nil for single
// machines, and for a group that does not exist in that mode or rejects it.
func (in *Input) scaledGroup(sink *flow.Node) *flow.Node {
	if !isGroup(sink) || in.Module.Variable(contract.Autoscaling) == nil {
		return nil
	}
	group := in.flows().In(scaledMode).Node(sink.Address())
	if group.Exists() == flow.No || in.refuses(scaledMode, sink) == flow.Yes {
		return nil
	}
	return group
}

package machinepool

import (
	"slices"
	"strconv"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/contract"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/flow"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/provider"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

func poolAutoscalingBounds() Rule {
	return Rule{
		Meta: model.Meta{
			ID: "pool/autoscaling-bounds", Severity: model.Warning,
			Title: "The size limits ignore var.autoscaling",
			Why: "var.autoscaling holds the minimum and maximum from the MachinePool's annotations. A group with other limits scales outside " +
				"that range, and editing the annotations does nothing.",
			Fix: "While var.autoscaling.enabled is true, set the limits to var.autoscaling.min and var.autoscaling.max. A module without " +
				"autoscaling can reject it with a precondition.",
			Source: "CAPTF MachinePool role, autoscaling (input)",
			Fails:  model.Example{Args: lint, Files: awsPool("? var.autoscaling.max :", "? 10 :")},
		},
		Check: eachSink(checkAutoscalingBounds),
	}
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

// limit is the minimum or the maximum size of a group.
type limit struct {
	// field is the attribute of var.autoscaling that it must follow.
	field    string
	argument func(*provider.Bounds) string
	// opposite is the value of the other attribute in scaledMode.
	opposite int
}

var sizeLimits = []limit{
	{"min", func(b *provider.Bounds) string { return b.Min }, scaledMax},
	{"max", func(b *provider.Bounds) string { return b.Max }, scaledMin},
}

func checkAutoscalingBounds(in *Input, sink *flow.Node, out *model.Sink) {
	group := in.scaledGroup(sink)
	if group == nil {
		return
	}
	if in.boundsOf(sink).unpinned() {
		return // pool/min-max-pin reports the same arguments
	}
	holders := append(in.scalersOf(in.flows().In(scaledMode), group), group)
	var findings []model.Finding
	for _, l := range sizeLimits {
		if f, wrong := in.wrongLimit(group, holders, l); wrong {
			findings = append(findings, f)
		}
	}
	if len(findings) == 0 {
		return
	}
	f := findings[0]
	for _, other := range findings[1:] {
		f.Related = append(f.Related, model.Related{Position: other.Position, Message: other.Message})
	}
	out.Report(cure(f, "use var.autoscaling.min and var.autoscaling.max while autoscaling is on", nil))
}

// wrongLimit reports a limit that is set, but nowhere from var.autoscaling. One such
// setting is enough, because a scaler may have further profiles, for nights for example.
func (in *Input) wrongLimit(group *flow.Node, holders []*flow.Node, l limit) (f model.Finding, wrong bool) {
	view := in.flows().In(scaledMode)
	for _, n := range holders {
		arguments := boundArguments(n)
		if arguments == nil || n.Exists() == flow.No {
			continue
		}
		argument := l.argument(arguments)
		for _, s := range n.Settings(argument) {
			problem := "does not follow"
			value, _ := settingText(s)
			switch {
			case n.Ignores(argument):
				problem = "is under ignore_changes, so it does not follow"
			case view.Of(s.Taint, contract.Autoscaling) == flow.No:
			case value != strconv.Itoa(l.opposite):
				return model.Finding{}, false
			}
			if !wrong {
				f = found(s.Attribute.NameRange, group.Address(), "while autoscaling is on, %s of %s %s var.autoscaling.%s", argument, n.Address(), problem, l.field)
				wrong = true
			}
		}
	}
	return f, wrong
}

func poolScalingPolicy() Rule {
	return Rule{
		Meta: model.Meta{
			ID: "pool/scaling-policy", Severity: model.Info,
			Title: "Nothing scales the group while autoscaling is on",
			Why: "With autoscaling on, the module owns the desired count and its scaling policy. The Kubernetes Cluster Autoscaler does not " +
				"act on these pools through Cluster API, so a group without a policy keeps its size.",
			Fix:    "Add a scaling policy, a schedule or an autoscaler while var.autoscaling.enabled is true, unless something outside the module scales the group.",
			Source: "CAPTF MachinePool role, autoscaling (input)",
			Fails:  model.Example{Args: lint, Files: awsPool("= var.autoscaling.enabled ? 1 : 0", "= 0")},
		},
		Check: eachSink(func(in *Input, sink *flow.Node, out *model.Sink) {
			group := in.scaledGroup(sink)
			if group == nil {
				return
			}
			if group.Row().Scaling == nil || in.mayBeScaled(group) {
				return
			}
			by := group.Row().Scaling.By
			f := found(group.Resource().Block.DefRange(), group.Address(), "while autoscaling is on, nothing in the module scales %s: it needs %s", group.Address(), by)
			out.Report(cure(f, "add "+by, nil))
		}),
	}
}

// mayBeScaled reports whether something can change the size of a group while
// autoscaling is on. That includes what lint cannot look into.
func (in *Input) mayBeScaled(group *flow.Node) bool {
	for _, need := range group.Row().Scaling.AnyOf {
		if group.Meets(need) != flow.No {
			return true
		}
	}
	view := in.flows().In(scaledMode)
	for _, n := range view.Nodes() {
		if n.Targets(group) != flow.No {
			return true
		}
		if n.Managed() && !n.Known() && slices.Contains(n.Behind(), group) {
			return true
		}
	}
	_, remote := view.Remote()
	return len(remote) > 0
}

package machinepool

import (
	"fmt"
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
		f.Fix.Description += ", and " + other.Fix.Description
	}
	out.Report(f)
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
			advice := fmt.Sprintf(whileScaled, argument, "var.autoscaling."+l.field)
			value, _ := settingText(s)
			switch {
			case n.Ignores(argument):
				problem = "is under ignore_changes, so it does not follow"
				advice = "take " + argument + " out of ignore_changes"
			case view.Of(s.Taint, contract.Autoscaling) == flow.No:
			case value != strconv.Itoa(l.opposite):
				return model.Finding{}, false
			}
			if !wrong {
				f = found(s.Attribute.NameRange, group.Address(), "while autoscaling is on, %s of %s %s var.autoscaling.%s", argument, n.Address(), problem, l.field)
				f = cure(f, advice, nil)
				wrong = true
			}
		}
	}
	return f, wrong
}

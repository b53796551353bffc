package machinepool

import (
	"fmt"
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
			Title: "The minimum or maximum size of the scaling group does not follow var.autoscaling",
			Why: "The Cluster API Terraform provider (CAPTF) reads the minimum and maximum size of a pool from the autoscaler annotations of the " +
				"MachinePool, and passes both to the module in var.autoscaling. If the scaling group uses other limits, the pool can scale " +
				"outside the range in the annotations, and editing the annotations has no effect.",
			Fix: "While var.autoscaling.enabled is true, set the minimum size of the scaling group to var.autoscaling.min and the maximum size to " +
				"var.autoscaling.max. If the module does not support autoscaling, add a precondition that var.autoscaling.enabled is false.",
			Source: "CAPTF MachinePool role, autoscaling (input)",
			Fails:  model.Example{Args: lintArgs, Files: awsPool("? var.autoscaling.max :", "? 10 :")},
		},
		Check: eachPoolResource(checkAutoscalingBounds),
	}
}

// sizeLimit describes the minimum or the maximum size of a scaling group.
type sizeLimit struct {
	// field is the attribute of var.autoscaling that it must follow.
	field    string
	argument func(*provider.Bounds) string
	// The module is analyzed with a sample range. oppositeValue is the other end of that range, which
	// reveals swapped limits.
	oppositeValue int
}

var sizeLimits = []sizeLimit{
	{"min", func(b *provider.Bounds) string { return b.Min }, sampleMaxSize},
	{"max", func(b *provider.Bounds) string { return b.Max }, sampleMinSize},
}

func checkAutoscalingBounds(in *Input, pool *flow.Node, out *model.Sink) {
	group := in.groupWhileAutoscaled(pool)
	if group == nil {
		return
	}
	if in.boundsOf(pool).lacksRequiredPin() {
		return // pool/min-max-pin reports the same arguments
	}
	groupAndScalers := append(in.scalersOf(in.flowAssuming(autoscalingOn), group), group)
	var findings []model.Finding
	for _, l := range sizeLimits {
		if f, wrong := in.wrongLimitFinding(group, groupAndScalers, l); wrong {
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

// limitState says how one setting of a limit relates to var.autoscaling while autoscaling is on.
type limitState int

const (
	limitFollowsInput   limitState = iota // max_size = var.autoscaling.max
	limitIndependent                      // max_size = 10
	limitSwapped                          // max_size = var.autoscaling.min
	limitChangesIgnored                   // lifecycle { ignore_changes = [max_size] }
)

// limitSetting is one place where a scaling group or its autoscaler sets a limit.
type limitSetting struct {
	resource *flow.Node
	argument string
	written  flow.Setting
}

// wrongLimitFinding returns a finding if a limit is set, but never from var.autoscaling. One correct
// setting is enough, because a scaler may have further profiles, such as for nights.
func (in *Input) wrongLimitFinding(group *flow.Node, groupAndScalers []*flow.Node, l sizeLimit) (f model.Finding, wrong bool) {
	settings := l.settingsIn(groupAndScalers)
	followsInput := func(s limitSetting) bool { return in.stateOfLimit(l, s) == limitFollowsInput }
	if len(settings) == 0 || slices.ContainsFunc(settings, followsInput) {
		return model.Finding{}, false
	}
	first := settings[0]
	problem := "does not follow"
	advice := fmt.Sprintf(autoscaledSizeAdvice, first.argument, "var.autoscaling."+l.field)
	if in.stateOfLimit(l, first) == limitChangesIgnored {
		problem = "is listed in ignore_changes and does not follow"
		advice = "take " + first.argument + " out of ignore_changes"
	}
	f = newFinding(first.written.Attribute.NameRange, group.Address(), "while autoscaling is on, %s of %s %s var.autoscaling.%s, "+
		"so the pool can scale outside the range in the MachinePool's autoscaler annotations", first.argument, first.resource.Address(), problem, l.field)
	return withAdvice(f, advice), true
}

func (l sizeLimit) settingsIn(resources []*flow.Node) []limitSetting {
	var out []limitSetting
	for _, n := range resources {
		arguments := limitArguments(n)
		if arguments == nil || n.Exists() == flow.No {
			continue
		}
		argument := l.argument(arguments)
		for _, written := range n.Settings(argument) {
			out = append(out, limitSetting{resource: n, argument: argument, written: written})
		}
	}
	return out
}

func (in *Input) stateOfLimit(l sizeLimit, s limitSetting) limitState {
	value, _ := settingText(s.written)
	switch {
	case s.resource.Ignores(s.argument):
		return limitChangesIgnored
	case !mayDependOn(in.flowAssuming(autoscalingOn), s.written.Taint, contract.Autoscaling):
		return limitIndependent
	case value == strconv.Itoa(l.oppositeValue):
		return limitSwapped
	}
	return limitFollowsInput
}

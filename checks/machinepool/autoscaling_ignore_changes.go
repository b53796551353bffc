package machinepool

import (
	"strings"

	"github.com/hashicorp/hcl/v2"
	"github.com/hashicorp/hcl/v2/hclsyntax"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/contract"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/fix"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/flow"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

func poolAutoscalingIgnoreChanges() Rule {
	return Rule{
		Meta: model.Meta{
			ID: "pool/autoscaling-ignore-changes", Severity: model.Warning,
			Title: "An apply resets what the cloud's autoscaler decided",
			Why: "With autoscaling on, the cloud owns the desired count. Unless the group ignores it, every scaling event is drift, and the next " +
				"apply reverts it.",
			Fix:    "Put the desired count under lifecycle.ignore_changes, and pin the minimum and maximum size to var.replicas while autoscaling is off.",
			Source: "CAPTF MachinePool role, autoscaling (input) and Drift order; tfcapi-lint pool/autoscaling-ignore-changes",
			Fails:  model.Example{Args: lint, Files: awsPool("    ignore_changes = [desired_capacity]\n", "")},
		},
		Check: eachSink(func(in *Input, sink *flow.Node, out *model.Sink) {
			if in.scales(sink) {
				in.checkIgnored(sink.Address(), out)
			}
		}),
	}
}

// scales reports a module that does something with the input, and does not refuse
// it for a resource.
func (in *Input) scales(n *flow.Node) bool {
	return in.usesAutoscaling() && in.refuses(scaledMode, n) != flow.Yes
}

// checkIgnored looks for a case in which a scaler exists and the desired count of
// a group is set. Null leaves a computed count to the cloud, which has the same
// effect as ignore_changes.
func (in *Input) checkIgnored(address string, out *model.Sink) {
	for _, mode := range []string{scaledMode, idleMode, emptyMode} {
		view := in.flows().In(mode)
		group := view.Node(address)
		if !hasDesiredCount(group) || group.Ignores(group.Row().Size.Argument) {
			return
		}
		scalers := in.scalersOf(view, group)
		if len(scalers) == 0 && mode == emptyMode {
			return
		}
		if in.reportContested(group, scalers, out) {
			return
		}
	}
}

// scalersOf lists the resources that change the size of a group, those included that
// are only made in another mode.
func (in *Input) scalersOf(view *flow.View, group *flow.Node) []*flow.Node {
	var out []*flow.Node
	for _, n := range in.flows().Free().Nodes() {
		n = view.Node(n.Address())
		if n.Managed() && scalerOf(n, group) {
			out = append(out, n)
		}
	}
	return out
}

func (in *Input) reportContested(group *flow.Node, scalers []*flow.Node, out *model.Sink) bool {
	size := group.Row().Size
	contested := group.Contested(size.Argument, size.Computed, scalers)
	for _, s := range contested {
		f := found(s.Attribute.NameRange, group.Address(),
			"%s of %s is not under ignore_changes: with autoscaling on, every apply resets what the cloud's autoscaler decided", size.Argument, group.Address())
		out.Report(in.leaveCountToScaler(f, group, s))
	}
	return len(contested) > 0
}

// leaveCountToScaler advises ignore_changes only if the pool then still follows var.replicas while autoscaling is off.
func (in *Input) leaveCountToScaler(f model.Finding, group *flow.Node, count flow.Setting) model.Finding {
	size := group.Row().Size
	fixed := in.flows().In(sampledMode).Node(group.Address())
	var b bounds
	in.addAllBounds(&b, fixed)

	advice := "add " + size.Argument + " to ignore_changes"
	edits := in.ignoreEdits(group, size.Argument)
	switch {
	case fixed.Exists() == flow.No, b.exist && b.pinned != flow.No:
		return cure(f, advice, edits)
	case b.exist:
		return cure(f, advice+", and "+b.advice(), append(edits, lists.Concat(b.loose, in.pinEdits)...))
	}

	reference, isReference := count.Expr.(*hclsyntax.ScopeTraversalExpr)
	if size.Computed && count.Root && isReference && isVariable(reference, contract.Replicas) {
		return cure(f, bothModesAdvice(group), in.replace(reference.Range(), "var.autoscaling.enabled ? null : var.replicas"))
	}
	return cure(f, bothModesAdvice(group), nil)
}

// ignoreEdits adds an argument to ignore_changes.
func (in *Input) ignoreEdits(group *flow.Node, argument string) []model.Edit {
	file := in.editable(group)
	r := group.Resource()
	if file == nil || strings.Contains(argument, ".") {
		return nil
	}
	l := r.Lifecycle
	switch {
	case l.Block == nil:
		at := r.Block.CloseBraceRange
		if at.Filename != file.Name || at.Start.Line == r.Block.OpenBraceRange.Start.Line {
			return nil
		}
		start := hcl.Pos{Line: at.Start.Line, Column: 1}
		text := "\n  lifecycle {\n    ignore_changes = [" + argument + "]\n  }\n"
		return []model.Edit{fix.Replace(hcl.Range{Filename: file.Name, Start: start, End: start}, text)}
	case l.IgnoreAttribute == nil:
		return fix.AddArgument(file, l.Block, "ignore_changes", "["+argument+"]")
	case len(l.Ignore) > 0:
		last := l.Ignore[len(l.Ignore)-1].Range
		return []model.Edit{fix.Replace(hcl.Range{Filename: last.Filename, Start: last.End, End: last.End}, ", "+argument)}
	}
	return []model.Edit{fix.Replace(l.IgnoreAttribute.Expr.Range(), "["+argument+"]")}
}

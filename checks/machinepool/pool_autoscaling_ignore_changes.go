package machinepool

import (
	"github.com/hashicorp/hcl/v2/hclsyntax"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/contract"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/flow"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

func poolAutoscalingIgnoreChanges() Rule {
	return Rule{
		Meta: model.Meta{
			ID: "pool/autoscaling-ignore-changes", Severity: model.Warning,
			Title: "Each apply resets the number of instances that the cloud's autoscaler chose",
			Why: "While autoscaling is on, the cloud's autoscaler sets the desired number of instances of the scaling group. If Terraform also " +
				"manages that number, it sees each scaling event as drift. The Cluster API Terraform provider (CAPTF) applies the module " +
				"regularly, and each apply undoes the autoscaler's change.",
			Fix: "Add the argument that sets the number of instances, such as desired_capacity on AWS, to lifecycle.ignore_changes of the scaling " +
				"group. Terraform then ignores that argument even while autoscaling is off, so also set the group's minimum and maximum size to " +
				"var.replicas while autoscaling is off. " +
				"On Google Cloud, instead set target_size to null while autoscaling is on, and to var.replicas otherwise. On Azure, ignore " +
				"changes of instances, and while autoscaling is off, use an autoscale setting whose minimum, maximum and default are " +
				"var.replicas. On Oracle Cloud (OCI), define a second instance pool that exists only while autoscaling is on, and ignore " +
				"changes of its size.",
			Source: "CAPTF MachinePool role, autoscaling (input) and Drift order; tfcapi-lint pool/autoscaling-ignore-changes",
			Fails:  model.Example{Args: lintArgs, Files: awsPool("    ignore_changes = [desired_capacity]\n", "")},
		},
		Check: eachPoolResource(func(in *Input, pool *flow.Node, out *model.Sink) {
			if in.supportsAutoscaling(pool) {
				in.checkDesiredCountIgnored(pool.Address(), out)
			}
		}),
	}
}

// supportsAutoscaling reports whether the module uses var.autoscaling, and does not reject it for n.
func (in *Input) supportsAutoscaling(n *flow.Node) bool {
	return in.usesAutoscaling() && in.moduleRejects(autoscalingOn, n) != flow.Yes
}

// checkDesiredCountIgnored reports a group whose desired count Terraform sets while an autoscaler
// resource changes it too. It tries three autoscaling ranges, because the two may compete in only one
// of them, here that with a maximum of 0:
//
//	size of the group:         var.autoscaling.enabled && var.autoscaling.max > 0 ? null : var.replicas
//	count of the autoscaler:   var.autoscaling.enabled ? 1 : 0
func (in *Input) checkDesiredCountIgnored(address string, out *model.Sink) {
	for _, assumption := range []string{autoscalingOn, autoscalingWithMinZero, autoscalingWithMaxZero} {
		view := in.flowAssuming(assumption)
		group := view.Node(address)
		if !hasDesiredCount(group) || group.Ignores(typeFacts(group).Size.Argument) {
			return
		}
		scalers := in.scalersOf(view, group)
		if len(scalers) == 0 && assumption == autoscalingWithMaxZero {
			return // With a range of 0 to 0 and no scaler, nothing else changes the count.
		}
		if in.reportCompetingCounts(group, scalers, out) {
			return
		}
	}
}

// scalersOf returns the resources that change the size of a group, including those that have no
// instances with the view's inputs.
func (in *Input) scalersOf(view *flow.View, group *flow.Node) []*flow.Node {
	var out []*flow.Node
	for _, n := range in.allInputsFlow().Nodes() {
		n = view.Node(n.Address())
		if n.Managed() && isScalerOf(n, group) {
			out = append(out, n)
		}
	}
	return out
}

// reportCompetingCounts reports each place that sets the desired count while one of the scalers, or an
// external one if there are none, is active. It returns whether there was any.
func (in *Input) reportCompetingCounts(group *flow.Node, scalers []*flow.Node, out *model.Sink) bool {
	size := typeFacts(group).Size
	nullLeavesSizeToCloud := size.Computed
	contested := group.Contested(size.Argument, nullLeavesSizeToCloud, scalers)
	for _, s := range contested {
		f := newFinding(s.Attribute.NameRange, group.Address(),
			"%s of %s is not listed in ignore_changes, so while autoscaling is on, every apply resets the number of instances that the "+
				"cloud's autoscaler chose", size.Argument, group.Address())
		out.Report(in.withDesiredCountFix(f, group, s))
	}
	return len(contested) > 0
}

// withDesiredCountFix adds a fix to f. It suggests ignore_changes only if the pool then still follows
// var.replicas while autoscaling is off.
func (in *Input) withDesiredCountFix(f model.Finding, group *flow.Node, count flow.Setting) model.Finding {
	size := typeFacts(group).Size
	withoutAutoscaling := in.flowAssuming(fixedAtSampleSize).Node(group.Address())
	limits := in.limitsOfGroupAndScalers(withoutAutoscaling)

	advice := "add " + size.Argument + " to ignore_changes"
	edits := in.ignoreEdits(group, size.Argument)
	isAlwaysAutoscaled := withoutAutoscaling.Exists() == flow.No
	limitsMayFollowReplicas := limits.areSet && limits.pinned != flow.No
	switch {
	case isAlwaysAutoscaled, limitsMayFollowReplicas:
		return withFix(f, advice, edits)
	case limits.areSet:
		// Once the count is ignored, the minimum and maximum must enforce var.replicas.
		return withFix(f, advice+", and "+limits.advice(), append(edits, lists.FlatMap(limits.wrong, in.pinEdits)...))
	}

	// Without limits, nothing would enforce var.replicas if the count were ignored.
	reference, isReference := count.Expr.(*hclsyntax.ScopeTraversalExpr)
	nullLeavesSizeToCloud, inRootModule := size.Computed, count.Root
	if nullLeavesSizeToCloud && inRootModule && isReference && isVariable(reference, contract.Replicas) {
		return withFix(f, switchableAutoscalingAdvice(group), in.replaceEdits(reference.Range(), "var.autoscaling.enabled ? null : var.replicas"))
	}
	return withAdvice(f, switchableAutoscalingAdvice(group))
}

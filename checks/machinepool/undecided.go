package machinepool

import (
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/contract"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/flow"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// noteUnknownEffect is called when a rule cannot tell what a change of an input does to the instances of
// the resource n. It lists the causes under "not evaluated", so that silence is not taken for a pass.
func (in *Input) noteUnknownEffect(n *flow.Node, input string, out *model.Sink) {
	if !isVerifiedType(n) {
		out.Skip(unverifiedTypeNote(n))
		return
	}
	if r, found := firstUnverified(n, in.possibleRolls(n, input)); found {
		out.Skip(unverifiedRollNote(n, "a change to var."+input, r))
		return
	}
	in.noteUndecidedFlow(n, input, out)
}

func unverifiedRollNote(n *flow.Node, cause string, r flow.Roll) model.NotEvaluated {
	return model.NotEvaluated{
		ID: "unknown-value", Because: cause + " may cause the " + r.Effect.Name + " of " + n.Address() +
			", but the Terraform provider's source does not confirm that",
		How: "try the change on a test pool, and watch its instances",
	}
}

// firstUnverified returns a roll that lint cannot call certain because its fact is unverified. For example, Azure
// itself, and not the Terraform provider, upgrades a flexible scale set with upgrade_mode = "Rolling".
func firstUnverified(n *flow.Node, rolls []flow.Roll) (_ flow.Roll, found bool) {
	if !isVerifiedType(n) || len(n.Open()) > 0 { // An unknown value may turn the effect off.
		return flow.Roll{}, false
	}
	return lists.Find(rolls, func(r flow.Roll) bool { return r.Effect.Unverified })
}

// noteUndecidedFlow adds not-evaluated notes that say why the effect of an input on a scaling group is
// unknown. It always adds at least one, so that the check does not count as passed.
func (in *Input) noteUndecidedFlow(n *flow.Node, input string, out *model.Sink) {
	unknownValues := n.Open()
	for _, unknown := range unknownValues {
		out.Skip(unknownValueNote(unknown))
	}
	view := in.sharedFlowIncluding(input)
	dependencies := view.Node(n.Address()).Behind()
	hasRemoteModules := noteRemoteModules(view, out)
	unknownTypes := unknownTypesOnTheWay(view, dependencies, input)
	for _, resource := range unknownTypes {
		out.Skip(unknownTypeNote(resource))
	}

	if len(unknownValues) == 0 && !hasRemoteModules && len(unknownTypes) == 0 {
		out.Skip(model.NotEvaluated{
			ID: "unknown-value", Because: "lint cannot tell how a changed input affects the instances of " + n.Address() + ", because that depends on values " +
				"that are known only after an apply",
			How: "create two Terraform plans that differ in one input, and compare them; for bootstrap_data, pass both plans to lint with --plan",
		})
	}
}

// unknownTypesOnTheWay returns the resources of unknown type that receive the input, and may pass it on
// to a group with these dependencies. Instances can fetch the bootstrap data and the labels at boot, so
// for those two the group need not refer to the resource.
func unknownTypesOnTheWay(view *flow.View, dependencies []*flow.Node, input string) []*flow.Node {
	mayBeFetched := input == contract.BootstrapData || input == contract.NodeLabels
	return lists.Filter(view.Nodes(), func(resource *flow.Node) bool {
		mayReachGroup := mayBeFetched || slices.Contains(dependencies, resource)
		return mayReachGroup && isUnknownCloudType(resource) && mayDependOn(view, resource.Written(anyArgument), input)
	})
}

// unknownValueNote describes either a function that lint cannot evaluate, or an argument that depends
// on variables without a default.
func unknownValueNote(o flow.Open) model.NotEvaluated {
	if o.Function == "templatefile()" {
		return model.NotEvaluated{
			ID: "unknown-function", Because: "lint cannot read a template that the module passes to templatefile()",
			How: "put the template file in the module directory, and reference it through path.module",
		}
	}
	if o.Function != "" {
		return model.NotEvaluated{
			ID: "unknown-function", Because: "lint cannot evaluate the function " + o.Function + ", so it cannot check the values that depend on the result",
			How: "replace the function call, or check its result yourself in a Terraform plan",
		}
	}
	inputs := "var." + strings.Join(o.Inputs, ", var.")
	return model.NotEvaluated{
		ID: "unknown-value", Because: "lint does not know the value of " + o.Argument + ", because it depends on " + inputs + ", for which there is no default",
		How: "give the variable a default, or set the argument to a literal value",
	}
}

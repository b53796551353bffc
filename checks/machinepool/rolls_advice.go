package machinepool

import (
	"cmp"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/contract"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/flow"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/provider"
)

// inPlaceAdvice says how to keep a change of an input from replacing the instances of a pool. It looks
// at the first resource argument on r.Path, the chain of references from the input to the rollout:
//
//	an argument such as name               do not use the input there
//	the user data of a single machine      add it to ignore_changes
//	the user data of a launch template     change the group so that it leaves running instances alone
func (in *Input) inPlaceAdvice(pool *flow.Node, r flow.Roll, input string) string {
	isUserDataInput := input == contract.BootstrapData || input == contract.NodeLabels
	if isManagedNodePool(pool) && isUserDataInput {
		if input == contract.NodeLabels {
			return "use var.node_labels only in the " + typeFacts(pool).Service.NodeLabels + " argument, which the managed Kubernetes service updates without replacing nodes"
		}
		return "remove var.bootstrap_data from the user data, because the managed Kubernetes service joins the nodes itself; if the nodes need the data, " +
			"store it in a bucket and fetch it with a script that never changes"
	}

	// Terraform defers a data source with depends_on to the apply while that dependency changes. Its
	// result is then unknown in the plan, which changes every argument that uses it.
	for _, step := range r.Path {
		if dataSource, found := strings.CutSuffix(step.Text, " (depends_on)"); found {
			return "remove the entry of depends_on that makes " + dataSource + " wait for a change of var." + input +
				", so that Terraform knows the result of that data source during the plan"
		}
	}

	resource, argument := in.firstArgument(r.Path)
	if resource == nil {
		return "do not use var." + input + " in any argument or trigger that replaces " + pool.Address()
	}
	removeInputAdvice := "do not use var." + input + " in the argument " + argument + " of " + resource.Address()
	// The input has to stay in user data, and can stay in a launch template that only new instances use.
	// For an unknown resource type, any argument may be user data.
	inputMayStay := !isKnownType(resource) || isUserDataArgument(resource, argument) || rollsByTemplateVersion(pool, r)
	if !inputMayStay {
		return removeInputAdvice
	}

	isArgumentOfSingleMachine := resource == pool && !isScalingGroup(pool)
	groupItselfIsReplaced := r.Cause != flow.Rolled // Rolled is the group's own rollout, such as an instance refresh.
	switch {
	case isArgumentOfSingleMachine:
		return ignoreChangesAdvice(pool, argument)
	case !isScalingGroup(pool) && rollsByTemplateVersion(pool, r):
		templateBlock, _, _ := strings.Cut(typeFacts(pool).Launches[0].Version, ".")
		return ignoreChangesAdvice(pool, templateBlock)
	case groupItselfIsReplaced:
		return "make sure that a change of " + resource.Address() + " does not replace " + pool.Address() +
			", for example by listing only a trigger for var.kubernetes_version in replace_triggered_by"
	case resource == pool && input == contract.BootstrapData: // New instances need the data, so it cannot just be removed.
		return cmp.Or(noRollSettingsAdvice(pool), fetchAdvice)
	}
	return cmp.Or(noRollSettingsAdvice(pool), removeInputAdvice)
}

func ignoreChangesAdvice(machine *flow.Node, argument string) string {
	return "add " + argument + " to ignore_changes of " + machine.Address() + ", so that running machines keep their old value and only new machines get the current one"
}

// firstArgument returns the first argument of a managed resource in a chain of references.
func (in *Input) firstArgument(path []flow.Step) (resource *flow.Node, argument string) {
	for _, step := range path {
		for _, n := range in.managedResources() {
			if argument, found := strings.CutPrefix(step.Text, n.Address()+"."); found {
				return n, argument
			}
		}
	}
	return nil, ""
}

func isUserDataArgument(n *flow.Node, argument string) bool {
	return slices.ContainsFunc(typeFacts(n).Payloads, func(p provider.Payload) bool { return strings.HasPrefix(p.Argument, argument) })
}

// rollsByTemplateVersion reports whether the group rolls because it refers to its launch template's
// newest version by number.
func rollsByTemplateVersion(pool *flow.Node, r flow.Roll) bool {
	for _, templateRef := range typeFacts(pool).Launches {
		versionArgument := templateRef.Version // such as launch_template.version
		isVersionArgument := func(s flow.Step) bool { return s.Text == pool.Address()+"."+versionArgument }
		if versionArgument != "" && slices.ContainsFunc(r.Path, isVersionArgument) {
			return true
		}
	}
	return false
}

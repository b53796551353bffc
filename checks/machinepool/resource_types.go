package machinepool

import (
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/flow"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/provider"
)

// typeFacts returns what lint's built-in table says about the type of a Terraform resource, or nil if
// the table lacks it. For aws_autoscaling_group, it says that the size is in desired_capacity, and
// which changes start an instance refresh. A provider's schema does not tell that.
func typeFacts(resource *flow.Node) *provider.Row { return resource.Row() }

// isKnownType reports whether the table has the resource's type.
func isKnownType(resource *flow.Node) bool { return resource.Known() }

// isVerifiedType reports whether the facts about the type were checked against the provider that the
// module uses.
func isVerifiedType(resource *flow.Node) bool { return resource.Trust() == flow.Yes }

// terraformProviderOf returns a name such as "aws" or "azurerm". The resource's type must be known.
func terraformProviderOf(resource *flow.Node) string { return resource.File().Provider }

// launchTemplatesOf returns the resources from which a group starts instances. allDeclared is false if
// the group also refers to something else, such as a template that exists outside the module.
func launchTemplatesOf(group *flow.Node) (templates []*flow.Node, allDeclared bool) {
	return group.Launches()
}

func isScalingGroup(n *flow.Node) bool { return n.Kind() == provider.Group }

// isManagedNodePool reports whether n is a node pool of a service such as EKS or GKE.
func isManagedNodePool(n *flow.Node) bool { return isKnownType(n) && typeFacts(n).Service != nil }

func isUnknownCloudType(n *flow.Node) bool {
	return !isKnownType(n) && !isUtilityType(n.Resource().Type)
}

// utilityPrefixes begin resource types that exist in the state only.
var utilityPrefixes = []string{"terraform_data", "null_", "random_", "time_", "local_", "tls_", "archive_", "external_", "http_"}

func isUtilityType(resourceType string) bool {
	return slices.ContainsFunc(utilityPrefixes, func(p string) bool { return strings.HasPrefix(resourceType, p) })
}

func hasDesiredCount(n *flow.Node) bool { return isScalingGroup(n) && typeFacts(n).Size != nil }

func isScalerOf(n, group *flow.Node) bool {
	return n.Kind() == provider.Scaler && n.Targets(group) != flow.No
}

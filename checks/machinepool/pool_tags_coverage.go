package machinepool

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/contract"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/flow"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/internal/table"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

func poolTagsCoverage() Rule {
	return Rule{
		Meta: model.Meta{
			ID: "pool/tags-coverage", Severity: model.Warning,
			Title: "Some cloud resources are not tagged with var.captf_tags",
			Why: "The Cluster API Terraform provider (CAPTF) passes tags in var.captf_tags that identify the cluster and the pool to which a cloud " +
				"resource belongs. You cannot trace an untagged resource back to its pool, for example to attribute costs or to clean up. This " +
				"also applies to the instances and disks that the scaling group launches.",
			Fix: "Apply var.captf_tags to every resource that supports tags, and to the resources that the scaling group launches. On AWS, add " +
				"tag_specifications blocks to the launch template. On Google Cloud, set the labels of the instances. On Oracle Cloud (OCI), set " +
				"the tags in the launch_details of the instance configuration.",
			Source: "CAPTF MachinePool role",
			Fails: model.Example{Args: lintArgs, Files: awsPool(
				"  tag_specifications {\n    resource_type = \"volume\"\n    tags          = var.captf_tags\n  }\n", "")},
		},
		Check: requirePoolResource(func(in *Input, out *model.Sink) {
			if in.Module.Variable(contract.Tags) == nil || !in.usesInput(contract.Tags) {
				return // input/tags-declared and input/tags-unused report that
			}
			view := in.allInputsFlow()
			for _, n := range in.managedResources() {
				if isKnownType(n) && !isTaggedOrUntaggable(view, n) {
					f := newFinding(n.Resource().Block.DefRange(), n.Address(), "%s is not tagged with var.captf_tags, "+
						"so the cloud resource cannot be traced back to its cluster and pool", n.Address())
					out.Report(withAdvice(f, tagAdvice(n)))
				}
			}
			for _, pool := range in.poolResources() {
				in.checkLaunchedTags(view, pool, out)
			}
		}),
	}
}

func tagAdvice(n *flow.Node) string {
	if typeFacts(n).Tags[0] == "tag" {
		return `add a dynamic "tag" block with for_each = var.captf_tags`
	}
	return "set " + typeFacts(n).Tags[0] + " to " + tagsFor(n)
}

// tagsFor names the value for a tags argument, with advice on adapting the keys if the cloud restricts
// them.
func tagsFor(n *flow.Node) string {
	if cloud := table.CloudOf(n.Resource().Type); cloud != nil && cloud.TagKeys != "" {
		return "var.captf_tags, " + cloud.TagKeys
	}
	return "var.captf_tags"
}

// isTaggedOrUntaggable looks for captf_tags in the tag arguments of n's type and in the provider's
// default_tags.
func isTaggedOrUntaggable(view *flow.View, n *flow.Node) bool {
	if len(typeFacts(n).Tags) == 0 || n.Trust() == flow.No {
		return true
	}
	return slices.ContainsFunc(typeFacts(n).Tags, func(path string) bool {
		return mayDependOn(view, n.Written(path), contract.Tags)
	}) || mayDependOn(view, n.ProviderTaint("default_tags.tags"), contract.Tags)
}

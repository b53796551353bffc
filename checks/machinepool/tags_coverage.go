package machinepool

import (
	"fmt"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/contract"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/flow"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/internal/table"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/provider"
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

// launchedTagAdvice says how to tag something that a group launches, such as a volume. launched.Tags
// lists the arguments that can do so.
func launchedTagAdvice(group *flow.Node, launched provider.Launched) string {
	// Prefer the first, unless it needs a block: then take the last. Tags on the group do not replace
	// its template.
	tags := launched.Tags[0]
	if tags.Block != "" {
		tags = launched.Tags[len(launched.Tags)-1]
		return fmt.Sprintf("add a %s block with %s = %q and tags from var.captf_tags", tags.Block, tags.When, tags.Is)
	}
	return "set " + tags.Argument + " to " + tagsFor(group)
}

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

// checkLaunchedTags checks the tags of what a group creates with each instance, such as volumes.
func (in *Input) checkLaunchedTags(view *flow.View, pool *flow.Node, out *model.Sink) {
	templates, complete := launchTemplatesOf(pool)
	if !complete {
		return
	}
	var missing, steps []string
	for _, launched := range typeFacts(pool).Launched {
		if !isLaunchedTaggedOrAbsent(view, pool, templates, launched) {
			missing = append(missing, launched.What)
			steps = append(steps, launchedTagAdvice(pool, launched))
		}
	}
	if len(missing) == 0 {
		return
	}
	f := newFinding(pool.Resource().Block.DefRange(), pool.Address(), "some resources that %s launches (%s) are not tagged with var.captf_tags, "+
		"so they cannot be traced back to their cluster and pool", pool.Address(), strings.Join(missing, ", "))
	out.Report(withAdvice(f, joinWithAnd(steps)))
}

func isLaunchedTaggedOrAbsent(view *flow.View, pool *flow.Node, templates []*flow.Node, launched provider.Launched) bool {
	// Some things, such as network interfaces, exist only if the block OnlyWith is set.
	exists := launched.OnlyWith == ""
	for _, tags := range launched.Tags {
		resources := templates
		if tags.On == provider.Group {
			resources = []*flow.Node{pool}
		}
		for _, n := range resources {
			exists = exists || len(n.Settings(launched.OnlyWith+".subnet_id")) > 0
			if mayDependOn(view, tagsOf(n, tags), contract.Tags) {
				return true
			}
		}
	}
	return !exists
}

func tagsOf(n *flow.Node, tags provider.LaunchedTags) flow.Taint {
	if tags.Block == "" {
		return n.Written(tags.Argument)
	}
	return n.BlockTaint(tags.Block, strings.TrimPrefix(tags.Argument, tags.Block+"."), tags.When, tags.Is)
}

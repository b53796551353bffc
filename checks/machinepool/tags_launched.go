package machinepool

import (
	"fmt"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/contract"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/flow"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/provider"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// checkLaunchedTags reports what a scaling group creates with each instance, such as a volume, and does
// not tag with var.captf_tags. These objects are not Terraform resources, so the group or its launch
// template must tag them:
//
//	tag_specifications {
//	  resource_type = "volume"
//	  tags          = var.captf_tags
//	}
func (in *Input) checkLaunchedTags(view *flow.View, pool *flow.Node, out *model.Sink) {
	templates, complete := launchTemplatesOf(pool)
	if !complete {
		return // A template outside the module may set the tags.
	}
	var missing, steps []string
	for _, launched := range typeFacts(pool).Launched {
		if isLaunchedWithoutTags(view, pool, templates, launched) {
			missing = append(missing, launched.What)
			steps = append(steps, launchedTagAdvice(pool, launched))
		}
	}
	if len(missing) == 0 {
		return
	}
	f := newFinding(pool.Resource().Block.DefRange(), pool.Address(), "some resources that %s launches (%s) are not tagged with var.captf_tags, "+
		"so they cannot be traced back to their cluster and pool", pool.Address(), strings.Join(missing, ", "))
	out.Report(withAdvice(f, lists.JoinWithAnd(steps)))
}

// isLaunchedWithoutTags reports whether the group creates something, and var.captf_tags reaches none of the
// arguments that can tag it. launched.Tags lists those, each on the group or on its launch templates.
func isLaunchedWithoutTags(view *flow.View, pool *flow.Node, templates []*flow.Node, launched provider.Launched) bool {
	// Some things, such as network interfaces, exist only if a certain block gives them a subnet.
	requiredBlock := launched.OnlyWith
	exists := requiredBlock == ""
	for _, tags := range launched.Tags {
		resources := templates
		if tags.On == provider.Group {
			resources = []*flow.Node{pool}
		}
		for _, n := range resources {
			exists = exists || len(n.Settings(requiredBlock+".subnet_id")) > 0
			if mayDependOn(view, tagsOf(n, tags), contract.Tags) {
				return false
			}
		}
	}
	return exists
}

// tagsOf returns the inputs on which a tags argument depends. If it is in a repeated block, only the
// blocks count whose argument When has the value Is, as in resource_type = "volume".
func tagsOf(n *flow.Node, tags provider.LaunchedTags) flow.Taint {
	if tags.Block == "" {
		return n.Written(tags.Argument)
	}
	return n.BlockTaint(tags.Block, strings.TrimPrefix(tags.Argument, tags.Block+"."), tags.When, tags.Is)
}

// launchedTagAdvice says how to tag something that a group launches, such as a volume.
func launchedTagAdvice(group *flow.Node, launched provider.Launched) string {
	tags := launched.Tags[0]
	if tags.Block != "" {
		// AWS tags instances with a tag block of the group, or with tag_specifications in the launch
		// template. Advise the latter, which is listed last.
		tags = launched.Tags[len(launched.Tags)-1]
		return fmt.Sprintf("add a %s block with %s = %q and tags from var.captf_tags", tags.Block, tags.When, tags.Is)
	}
	return "set " + tags.Argument + " to " + tagsFor(group)
}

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
			Title: "Some resources are not tagged",
			Why: "captf_tags identifies the owner of a cloud resource. Untagged resources, including the machines and disks that the group launches, " +
				"cannot be attributed or cleaned up.",
			Fix: "Apply var.captf_tags to every taggable resource, and to the resources that the group launches (tag_specifications, labels, or the " +
				"tags of the launch details).",
			Source: "CAPTF MachinePool role",
			Fails: model.Example{Args: lint, Files: awsPool(
				"  tag_specifications {\n    resource_type = \"volume\"\n    tags          = var.captf_tags\n  }\n", "")},
		},
		Check: withSink(func(in *Input, out *model.Sink) {
			if in.Module.Variable(contract.Tags) == nil || !in.used(contract.Tags) {
				return // input/tags-declared and input/tags-unused tell that
			}
			view := in.flows().Free()
			for _, n := range in.resources() {
				if n.Known() && !tagged(view, n) {
					f := found(n.Resource().Block.DefRange(), n.Address(), "%s is not tagged with var.captf_tags", n.Address())
					out.Report(cure(f, tagAdvice(n), nil))
				}
			}
			for _, sink := range in.sinks() {
				in.checkLaunchedTags(view, sink, out)
			}
		}),
	}
}

func tagAdvice(n *flow.Node) string {
	if n.Row().Tags[0] == "tag" {
		return `add a dynamic "tag" block with for_each = var.captf_tags`
	}
	return "set " + n.Row().Tags[0] + " to " + tagsFor(n)
}

func launchedTagAdvice(group *flow.Node, l provider.Launched) string {
	// Tags of the group's own do not replace its launch resource.
	t := l.Tags[0]
	if t.Block != "" {
		t = l.Tags[len(l.Tags)-1]
		return fmt.Sprintf("add a %s block with %s = %q and var.captf_tags", t.Block, t.When, t.Is)
	}
	return "set " + t.Argument + " to " + tagsFor(group)
}

func tagsFor(n *flow.Node) string {
	if cloud := table.CloudOf(n.Resource().Type); cloud != nil && cloud.TagKeys != "" {
		return "var.captf_tags, " + cloud.TagKeys
	}
	return "var.captf_tags"
}

// tagged reports a resource that carries the tags, or that cannot.
func tagged(view *flow.View, n *flow.Node) bool {
	if len(n.Row().Tags) == 0 || n.Trust() == flow.No {
		return true
	}
	return slices.ContainsFunc(n.Row().Tags, func(path string) bool {
		return view.Of(n.Written(path), contract.Tags) != flow.No
	}) || view.Of(n.ProviderTaint("default_tags.tags"), contract.Tags) != flow.No
}

// checkLaunchedTags looks at what comes up with the members of a group.
func (in *Input) checkLaunchedTags(view *flow.View, sink *flow.Node, out *model.Sink) {
	launches, complete := sink.Launches()
	if !complete {
		return
	}
	var missing, steps []string
	for _, l := range sink.Row().Launched {
		if !launchedTagged(view, sink, launches, l) {
			missing = append(missing, l.What)
			steps = append(steps, launchedTagAdvice(sink, l))
		}
	}
	if len(missing) == 0 {
		return
	}
	f := found(sink.Resource().Block.DefRange(), sink.Address(), "resources that %s launches are not tagged with var.captf_tags: %s", sink.Address(), strings.Join(missing, ", "))
	out.Report(cure(f, enumerate(steps), nil))
}

func launchedTagged(view *flow.View, sink *flow.Node, launches []*flow.Node, l provider.Launched) bool {
	exists := l.OnlyWith == ""
	for _, t := range l.Tags {
		holders := launches
		if t.On == provider.Group {
			holders = []*flow.Node{sink}
		}
		for _, n := range holders {
			exists = exists || len(n.Settings(l.OnlyWith+".subnet_id")) > 0
			if view.Of(tagsOf(n, t), contract.Tags) != flow.No {
				return true
			}
		}
	}
	return !exists
}

func tagsOf(n *flow.Node, t provider.LaunchedTags) flow.Taint {
	if t.Block == "" {
		return n.Written(t.Argument)
	}
	return n.BlockTaint(t.Block, strings.TrimPrefix(t.Argument, t.Block+"."), t.When, t.Is)
}

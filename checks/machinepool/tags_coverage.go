package machinepool

import (
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/contract"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/flow"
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
					out.Report(cure(f, "set "+n.Row().Tags[0], nil))
				}
			}
			for _, sink := range in.sinks() {
				in.checkLaunchedTags(view, sink, out)
			}
		}),
	}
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
	var missing []string
	for _, l := range sink.Row().Launched {
		if !launchedTagged(view, sink, launches, l) {
			missing = append(missing, l.What)
		}
	}
	if len(missing) == 0 {
		return
	}
	f := found(sink.Resource().Block.DefRange(), sink.Address(), "resources that %s launches are not tagged with var.captf_tags: %s", sink.Address(), strings.Join(missing, ", "))
	out.Report(cure(f, "tag what the group launches", nil))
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

package machinepool

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/contract"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/flow"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/internal/table"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/provider"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// inPlaceAdvice says how to keep an input from rolling a sink in one way.
func (in *Input) inPlaceAdvice(sink *flow.Node, r flow.Roll, input string) string {
	delivered := input == contract.BootstrapData || input == contract.NodeLabels
	if inService(sink) && delivered {
		if input == contract.NodeLabels {
			return "pass the labels only in " + sink.Row().Service.NodeLabels + ", which the service updates on running nodes"
		}
		return "leave the payload out, because the service joins the nodes itself, or let constant user data fetch it from a bucket"
	}

	holder, argument := in.firstArgument(r.Path)
	if holder == nil {
		return "keep var." + input + " out of what replaces " + sink.Address()
	}
	keepOut := "keep var." + input + " out of " + argument + " of " + holder.Address()
	if holder.Known() && !holdsPayloadIn(holder, argument) && !passesOn(sink, r) {
		return keepOut
	}

	switch {
	case holder == sink && !isGroup(sink):
		return "add " + argument + " to ignore_changes of " + sink.Address() + ": running machines then keep theirs, and new ones get the current value"
	case r.Cause != flow.Rolled:
		return "let only a trigger with var.kubernetes_version replace " + sink.Address() + ", not " + holder.Address()
	}
	return cmp.Or(calmSettings(sink), keepOut)
}

// firstArgument is where a proof enters a managed resource.
func (in *Input) firstArgument(path []flow.Step) (holder *flow.Node, argument string) {
	for _, step := range path {
		for _, n := range in.resources() {
			if argument, found := strings.CutPrefix(step.Text, n.Address()+"."); found {
				return n, argument
			}
		}
	}
	return nil, ""
}

func holdsPayloadIn(n *flow.Node, argument string) bool {
	return slices.ContainsFunc(n.Row().Payloads, func(p provider.Payload) bool { return strings.HasPrefix(p.Argument, argument) })
}

// passesOn reports a group that rolls because it names the newest version of its launch resource by number.
func passesOn(sink *flow.Node, r flow.Roll) bool {
	for _, l := range sink.Row().Launches {
		if l.Version != "" && slices.ContainsFunc(r.Path, func(s flow.Step) bool { return s.Text == sink.Address()+"."+l.Version }) {
			return true
		}
	}
	return false
}

// calmSettings names those settings, under which new user data leaves the members alone, that a group lacks.
func calmSettings(group *flow.Node) string {
	var missing []string
	for _, l := range group.Row().Launches {
		switch {
		case l.Version == "" && len(group.Settings(l.Arguments[0])) > 0 && group.File().Provider == "aws":
			return `replace the launch configuration with an aws_launch_template, and refer to it with version = "$Latest"`
		case l.Version == "", len(l.Latest) == 0, len(group.Settings(l.Version)) == 0:
		case group.Meets(provider.Need{Argument: l.Version, In: l.Latest}) != flow.Yes:
			missing = append(missing, l.Version+" = "+strconv.Quote(l.Latest[0]))
		}
	}

	if cloud := table.CloudOf(group.Resource().Type); cloud != nil {
		for _, argument := range sortedKeys(cloud.InPlace) {
			value := cloud.InPlace[argument]
			if group.Meets(provider.Need{Argument: argument, In: []string{value}, Default: value}) != flow.Yes {
				missing = append(missing, argument+" = "+strconv.Quote(value))
			}
		}
	}

	for _, effect := range group.Row().Rolls {
		for _, need := range effect.Needs {
			if need.Feature != "" && group.Meets(need) != flow.No {
				missing = append(missing, "the provider's features."+need.Feature+" = false")
			}
		}
	}

	if len(missing) == 0 {
		return ""
	}
	return "set " + enumerate(lists.Distinct(missing)) + ", so that running instances are left alone"
}

package machinepool

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/contract"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/flow"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/module"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/provider"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

// sinks are what holds the members of the pool: groups of a known type, and
// single machines whose number follows var.replicas.
func (in *Input) sinks() []*flow.Node {
	if in.holders != nil {
		return in.holders
	}

	view := in.flows().Free()
	out := []*flow.Node{}
	for _, n := range in.resources() {
		countedMachine := n.Kind() == provider.Machine && view.Of(n.Presence(), contract.Replicas) != flow.No
		if isGroup(n) || countedMachine {
			out = append(out, n)
		}
	}
	in.holders = slices.Clip(out)
	return in.holders
}

// resources are what the module manages for some pool, whether the cloud scales or
// not.
func (in *Input) resources() []*flow.Node {
	if in.managed == nil {
		in.managed = slices.DeleteFunc(slices.Clone(in.flows().Free().Nodes()), func(n *flow.Node) bool {
			return !n.Managed() || !slices.ContainsFunc([]string{fixedMode, scaledMode}, func(mode string) bool {
				return in.flows().In(mode).Node(n.Address()).Exists() != flow.No
			})
		})
	}
	return in.managed
}

// isGroup reports native groups among the sinks.
func isGroup(n *flow.Node) bool { return n.Kind() == provider.Group }

// unknownCloudType reports a resource that may do anything to the pool.
func unknownCloudType(n *flow.Node) bool { return !n.Known() && !utility(n.Resource().Type) }

// inService reports node pools of a managed Kubernetes service.
func inService(n *flow.Node) bool { return n.Known() && n.Row().Service != nil }

// onlyServicePools reports a module whose every sink is a node pool of a managed service.
func (in *Input) onlyServicePools() bool {
	sinks := in.sinks()
	for _, n := range sinks {
		if !inService(n) {
			return false
		}
	}
	return len(sinks) > 0
}

// eachSink makes a rule body from one about a group or counted machine. Without
// one the rule cannot be judged, unless the module manages nothing native.
func eachSink(check func(in *Input, sink *flow.Node, out *model.Sink)) func(*Input, *model.Sink) {
	return func(in *Input, out *model.Sink) {
		sinks := in.sinks()
		if len(sinks) == 0 {
			in.skipUnknown(out)
		}
		for _, n := range sinks {
			check(in, n, out)
		}
	}
}

// withSink makes a rule body from one about the module as a whole that needs a
// known group or counted machine somewhere.
func withSink(check func(in *Input, out *model.Sink)) func(*Input, *model.Sink) {
	return func(in *Input, out *model.Sink) {
		if len(in.sinks()) == 0 {
			in.skipUnknown(out)
			return
		}
		check(in, out)
	}
}

// withOrWithoutSink is withSink for a rule that can tell something without one.
func withOrWithoutSink(check func(in *Input, out *model.Sink)) func(*Input, *model.Sink) {
	return func(in *Input, out *model.Sink) {
		if len(in.sinks()) == 0 {
			in.skipUnknown(out)
		}
		check(in, out)
	}
}

// skipUnknown tells what may hide a group: resource types that the table does
// not know, commands, and modules that are not read.
func (in *Input) skipUnknown(out *model.Sink) {
	for _, n := range in.resources() {
		if len(n.Resource().Provisioners) > 0 {
			out.Skip(model.NotEvaluated{
				ID: "command", Because: n.Address() + " runs a command, which may create or replace instances",
				How: "manage the instances as resources of a provider, or check manually what the command does",
			})
		}
		if unknownCloudType(n) {
			out.Skip(unknownType(n))
		}
	}
	skipRemote(in.flows().Free(), out)
}

// skipRemote tells which modules are not read; told is false without any.
func skipRemote(view *flow.View, out *model.Sink) (told bool) {
	_, names := view.Remote()
	for _, name := range names {
		out.Skip(model.NotEvaluated{
			ID: "remote-source", Because: name + " is not read",
			How: "vendor the module below the module directory and call it by a local path",
		})
	}
	return len(names) > 0
}

func unknownType(n *flow.Node) model.NotEvaluated {
	name, source, constraint := n.Requirement()
	typ := n.Resource().Type
	if !n.Managed() {
		typ = "data source " + typ
	}
	return model.NotEvaluated{
		ID: "unknown-resource", Because: strings.TrimSpace("nothing is known about " + typ + " of provider " + cmp.Or(source, name) + " " + constraint),
		How: "check manually what a change to its arguments does",
	}
}

// uncertainType tells why the row of a type proves nothing here.
func uncertainType(n *flow.Node) model.NotEvaluated {
	u := unknownType(n)
	typ, file, release := n.Resource().Type, n.File(), n.Release()
	if len(release.Majors) == 0 {
		u.Because = fmt.Sprintf("%s is known from %s %d on, and this module pins %s", typ, file.Provider, slices.Min(file.Majors), release.Constraint)
		return u
	}
	_, source, _ := n.Requirement()
	u.Because = strings.TrimSpace("the built-in description of " + typ + " is not verified for provider " + cmp.Or(source, file.Provider) + " " + release.Constraint)
	return u
}

// skipSink tells that nobody knows what an input does to a group.
func (in *Input) skipSink(n *flow.Node, input string, out *model.Sink) {
	if n.Trust() != flow.Yes {
		out.Skip(uncertainType(n))
		return
	}
	in.skipOpen(n, input, out)
}

// utilityPrefixes begin resource types that exist in the state only.
var utilityPrefixes = []string{"terraform_data", "null_", "random_", "time_", "local_", "tls_", "archive_", "external_", "http_"}

// native reports whether a module, or a local module that it calls, manages
// something outside the state.
func native(m *module.Module) bool {
	out := false
	m.Walk(func(m *module.Module) {
		for _, r := range m.Resources {
			out = out || !utility(r.Type)
		}
	})
	return out
}

func utility(resourceType string) bool {
	return slices.ContainsFunc(utilityPrefixes, func(p string) bool { return strings.HasPrefix(resourceType, p) })
}

package machinepool

import (
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/contract"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/flow"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/internal/trial"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/shape"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// nodes are the members of a situation as the cloud has them. They are unknown for a type that the table
// does not describe, and for a module with several groups.
func (in *Input) nodes(s *situation) (nodes []trial.Node, known bool) {
	if s.Platform() != nil {
		return s.Nodes(), true
	}
	sinks := in.sinks()
	if slices.ContainsFunc(sinks, isGroup) || in.uncountedSink(s) != nil {
		return nil, false
	}

	for _, r := range s.instancesOf(sinks...) {
		if r.Node == nil {
			return nil, false
		}
		nodes = append(nodes, *r.Node)
	}
	return nodes, len(sinks) > 0
}

// uncountedSink is a sink whose instances are unknown, or nil.
func (in *Input) uncountedSink(s *situation) *flow.Node {
	for _, sink := range in.sinks() {
		if s.Uncounted(sink.Address()) {
			return sink
		}
	}
	return nil
}

// has reports whether the module sees a member in a state.
func (in *Input) has(s *situation, state trial.State) bool {
	nodes, _ := in.nodes(s)
	return slices.ContainsFunc(nodes, func(n trial.Node) bool { return n.State == state })
}

func (s *situation) liveMembers() []trial.Member {
	return lists.Filter(s.Cloud.Members, func(m trial.Member) bool { return m.State != trial.Terminated })
}

// hasCloud reports whether the module sees the cloud that a situation describes.
func (in *Input) hasCloud(s *situation) bool {
	if s.topic == noDomains || len(in.sinks()) == 0 {
		return false
	}
	if s.standIns && slices.ContainsFunc(in.sinks(), isGroup) {
		return true
	}
	return s.Platform() != nil || len(s.Cloud.Members) == s.replicas()
}

// staysInFewerZones reports a group that the module keeps out of some of the zones in which its made-up members are.
func (in *Input) staysInFewerZones(s *situation) bool {
	sink := in.onlySink(s)
	if sink == nil || !isGroup(sink) {
		return false
	}
	p := s.placement(sink)
	return p != nil && mostDistinct(p.entries) < len(texts(s.Inputs[failureDomains]))
}

// ownZones are those in which a module that ignores failure_domains looks for its members, provided that its
// group has no further ones. They are nil for any other module.
func (in *Input) ownZones(t *trials) []string {
	if in.used(failureDomains) || t.base.Platform() == nil {
		return nil
	}
	base := &situation{Run: t.base, size: sizeWith(nil)}
	sink := in.onlySink(base)
	if sink == nil {
		return nil
	}
	p := base.placement(sink)
	if p == nil {
		return nil
	}

	var listed []string
	for _, zone := range t.zones {
		run := t.base.With(nil, *running(usualReplicas, usualReplicas, []string{zone}))
		if len(texts(run.Output(contract.ProviderIDList))) > 0 {
			listed = append(listed, zone)
		} else if slices.Contains(p.entries, zone) {
			return nil
		}
	}
	if mostDistinct(p.entries) > len(listed) {
		return nil
	}
	return listed
}

// setsOwnProviderID reports user data that tells the kubelet its provider ID, which may then have any form.
func (in *Input) setsOwnProviderID() bool {
	t := in.trials()
	return slices.ContainsFunc(in.sinks(), func(sink *flow.Node) bool {
		code := t.userData(t.usual, sink).code
		return strings.Contains(code, "provider-id") || strings.Contains(code, "providerID")
	})
}

// memberQuery is the aws_instances behind a list, if there is just one.
func (in *Input) memberQuery(list shape.Node) *flow.Node {
	read := in.flows().Free().SourcesOf(list).Nodes
	read = lists.Distinct(slices.Concat(read, lists.Concat(read, (*flow.Node).Behind)))
	sources := lists.Filter(read, func(n *flow.Node) bool { return n.Resource().Type == "aws_instances" })
	if len(sources) != 1 {
		return nil
	}
	return sources[0]
}

package machinepool

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/flow"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/internal/trial"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/shape"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// simulatedNodes returns the Kubernetes Nodes that the pool would have in a scenario: one evaluation of the
// Terraform module, with sample inputs and a simulated cloud. Rules compare the module's outputs with the
// states and provider IDs of these Nodes.
//
// A pool is either a scaling group, with a Node for each member, or single machines, such as an
// aws_instance with count. known is false for several groups, and for a type that cannot be simulated.
func (in *Input) simulatedNodes(s *scenario) (nodes []trial.Node, known bool) {
	if s.simulatesGroup() {
		return s.Nodes(), true
	}
	pools := in.poolResources()
	if slices.ContainsFunc(pools, isScalingGroup) || in.poolWithUnknownCount(s) != nil {
		return nil, false
	}

	for _, machine := range s.instancesOf(pools...) {
		if machine.Node == nil {
			return nil, false
		}
		nodes = append(nodes, *machine.Node)
	}
	return nodes, len(pools) > 0
}

// poolWithUnknownCount returns the Terraform resource of a group or machine whose count or for_each is unknown, or nil.
func (in *Input) poolWithUnknownCount(s *scenario) *flow.Node {
	for _, pool := range in.poolResources() {
		if s.HasUnknownCount(pool.Address()) {
			return pool
		}
	}
	return nil
}

func (in *Input) hasInstanceInState(s *scenario, state trial.State) bool {
	nodes, _ := in.simulatedNodes(s)
	return slices.ContainsFunc(nodes, func(n trial.Node) bool { return n.State == state })
}

func (s *scenario) liveMembers() []trial.Member {
	return lists.Filter(s.Cloud.Members, func(m trial.Member) bool { return m.State != trial.Terminated })
}

// seesSimulatedCloud reports whether the module's outputs can reflect the scenario's simulated
// instances.
func (in *Input) seesSimulatedCloud(s *scenario) bool {
	moduleChoosesZones := s.topic == noDomainsTopic // failure_domains = []
	if moduleChoosesZones || len(in.poolResources()) == 0 {
		return false
	}
	// This scenario assumes that a group with an unknown count exists, and holds the simulated instances.
	if s.assumesUnknownBlocksExist && slices.ContainsFunc(in.poolResources(), isScalingGroup) {
		return true
	}
	// Single machines exist only as Terraform creates them, so their number cannot differ from replicas.
	return s.simulatesGroup() || len(s.Cloud.Members) == s.replicas()
}

// memberQuery returns the aws_instances data source that a list is built from, if there is exactly one.
func (in *Input) memberQuery(list shape.Node) *flow.Node {
	direct := in.allInputsFlow().SourcesOf(list).Nodes
	indirect := lists.FlatMap(direct, (*flow.Node).Behind) // These are all that the direct ones refer to.
	dependencies := lists.Distinct(slices.Concat(direct, indirect))
	sources := lists.Filter(dependencies, func(n *flow.Node) bool { return n.Resource().Type == "aws_instances" })
	if len(sources) != 1 {
		return nil
	}
	return sources[0]
}

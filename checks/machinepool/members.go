package machinepool

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/flow"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/internal/trial"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/shape"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// simulatedNodes returns the Kubernetes Nodes that the pool would have in a scenario, with their states
// and provider IDs. Rules compare the module's outputs with them. There is one for each simulated member
// of the scaling group or, without a group, for each single machine. known is false for a resource type
// that cannot be simulated, and for several groups.
func (in *Input) simulatedNodes(s *scenario) (nodes []trial.Node, known bool) {
	if s.simulatesGroup() {
		return s.Nodes(), true
	}
	pools := in.poolResources()
	if slices.ContainsFunc(pools, isScalingGroup) || in.poolWithUnknownCount(s) != nil {
		return nil, false
	}

	for _, r := range s.instancesOf(pools...) {
		if r.Node == nil {
			return nil, false
		}
		nodes = append(nodes, *r.Node)
	}
	return nodes, len(pools) > 0
}

// poolWithUnknownCount returns a pool resource whose count or for_each is unknown, or nil.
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
	if s.topic == noDomainsTopic || len(in.poolResources()) == 0 {
		return false
	}
	// The group is assumed to exist, and so to hold the simulated instances.
	if s.assumesUnknownBlocksExist && slices.ContainsFunc(in.poolResources(), isScalingGroup) {
		return true
	}
	// Single machines exist only as Terraform creates them, so their number cannot differ from replicas.
	return s.simulatesGroup() || len(s.Cloud.Members) == s.replicas()
}

// memberQuery returns the aws_instances data source that a list is built from, if there is exactly one.
func (in *Input) memberQuery(list shape.Node) *flow.Node {
	direct := in.allInputsFlow().SourcesOf(list).Nodes
	indirect := lists.FlatMap(direct, (*flow.Node).Behind)
	dependencies := lists.Distinct(slices.Concat(direct, indirect))
	sources := lists.Filter(dependencies, func(n *flow.Node) bool { return n.Resource().Type == "aws_instances" })
	if len(sources) != 1 {
		return nil
	}
	return sources[0]
}

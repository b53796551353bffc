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

// simulatedNodes returns the pool's instances in a scenario (sample inputs with a simulated cloud).
// known is false for a resource type that cannot be simulated, and for several groups.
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

// usesFewerZones reports whether the group uses fewer zones than failure_domains lists.
func (in *Input) usesFewerZones(s *scenario) bool {
	pool := in.onlyPoolResource(s)
	if pool == nil || !isScalingGroup(pool) {
		return false
	}
	placement := s.placementOf(pool)
	return placement != nil && distinctCountUpperBound(placement.entries) < len(knownStrings(s.Inputs[failureDomains]))
}

// hardcodedZones returns the zones in which a module that ignores failure_domains looks for its
// instances. It returns nil for any other module, or if the group also uses zones where the module does
// not look.
//
// The simulated instances are moved into these zones. Otherwise the module would seem to omit instances
// that its group can never have.
func (in *Input) hardcodedZones(scenarios *scenarioSet) []string {
	if in.usesInput(failureDomains) || scenarios.baseRun.Platform() == nil {
		return nil
	}
	base := &scenario{Run: scenarios.baseRun, size: requestedSize(nil)}
	pool := in.onlyPoolResource(base)
	if pool == nil {
		return nil
	}
	placement := base.placementOf(pool)
	if placement == nil {
		return nil
	}

	// Put all instances into each zone in turn, and see whether the module lists them.
	var listed []string
	for _, zone := range scenarios.zones {
		run := scenarios.baseRun.With(nil, *runningCloud(typicalReplicas, typicalReplicas, []string{zone}))
		if len(knownStrings(run.Output(contract.ProviderIDList))) > 0 {
			listed = append(listed, zone)
		} else if slices.Contains(placement.entries, zone) {
			return nil
		}
	}
	if distinctCountUpperBound(placement.entries) > len(listed) {
		return nil
	}
	return listed
}

// setsOwnProviderID reports whether the user data gives the kubelet a provider ID, which may then have
// any format.
func (in *Input) setsOwnProviderID() bool {
	scenarios := in.scenarios()
	return slices.ContainsFunc(in.poolResources(), func(pool *flow.Node) bool {
		code := scenarios.userData(scenarios.typicalPool, pool).withoutComments
		return strings.Contains(code, "provider-id") || strings.Contains(code, "providerID")
	})
}

// memberQuery returns the aws_instances data source that a list is built from, if there is exactly one.
func (in *Input) memberQuery(list shape.Node) *flow.Node {
	dependencies := in.allInputsFlow().SourcesOf(list).Nodes
	dependencies = lists.Distinct(slices.Concat(dependencies, lists.FlatMap(dependencies, (*flow.Node).Behind)))
	sources := lists.Filter(dependencies, func(n *flow.Node) bool { return n.Resource().Type == "aws_instances" })
	if len(sources) != 1 {
		return nil
	}
	return sources[0]
}

package machinepool

import (
	"slices"
	"strings"

	"github.com/hashicorp/hcl/v2/hclsyntax"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/contract"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/flow"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/internal/table"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/internal/trial"
)

// membersBlindSpot explains why lint cannot tell whether the provider_id_list output has the right
// instances. Lint checks that by simulating a pool of three instances, of which some scenarios stop or
// terminate one, and evaluating the output. It returns checkable, which adds no note, if that works or if the
// module has no such output.
func (in *Input) membersBlindSpot() blindSpot {
	scenarios := in.scenarios()
	list, declared := in.outputExpr(contract.ProviderIDList)
	if !declared {
		return checkable
	}
	if spot := in.listBlindSpot(list.Expr); spot != checkable {
		return spot
	}

	afterInstancesChanged := scenariosWithTopic(scenarios.succeeding, cloudChangedTopic)
	for _, s := range afterInstancesChanged {
		if !s.Output(contract.ProviderIDList).IsKnown() {
			return s.unknownValueBlindSpot(noResourceAddress, list.Expr)
		}
	}
	// The output may come from an aws_instances data source whose result the simulation had to guess.
	if query := in.memberQuery(list); query != nil && scenarios.typicalPool.DependsOnGuessedMembers(contract.ProviderIDList) {
		return blindSpot{
			"it is unknown which instances the filters of " + query.Address() + " at " + fileAndLine(query.Resource().Block.DefRange()) + " select",
			"make the data source select the instances by the tag aws:autoscaling:groupName",
		}
	}
	return checkable
}

// idsBlindSpot finds a provider ID that is too unknown to check. An unknown part in the middle is
// harmless if the ID begins with known text, and ends like that of a simulated Node.
func (in *Input) idsBlindSpot() blindSpot {
	list, declared := in.outputExpr(contract.ProviderIDList)
	if !declared {
		return checkable
	}
	if spot := in.listBlindSpot(list.Expr); spot != checkable {
		return spot
	}

	s := in.scenarios().typicalPool
	if hasRegionInPlaceOfZone(s) {
		return checkable // The IDs are wrong in any region.
	}
	nodes, _ := in.simulatedNodes(s)
	for _, id := range knownStrings(s.Output(contract.ProviderIDList)) {
		// The built-in cloud controllers of RKE2 and K3s assign IDs such as rke2://NAME.
		if form, found := distributionIDForm(id); found && form.MayStartWith(id) {
			return blindSpot{
				"provider IDs of the form " + form.Example + " contain the name of a Node, which is unknown",
				"on a running pool without an external cloud provider, check that each entry of provider_id_list equals spec.providerID of a Node",
			}
		}
		hasUnknownPrefix := strings.HasPrefix(id, trial.UnknownMark)
		isPartlyUnknown := strings.Contains(id, trial.UnknownMark)
		endsLikeNodeID := slices.ContainsFunc(nodes, func(n trial.Node) bool { return strings.HasSuffix(id, in.expectedIDSuffix(s, n)) })
		if hasUnknownPrefix || (isPartlyUnknown && !endsLikeNodeID) {
			return s.unknownValueBlindSpot(noResourceAddress, list.Expr)
		}
	}
	return checkable
}

// listBlindSpot explains why provider_id_list cannot be compared with the simulated instances.
func (in *Input) listBlindSpot(list hclsyntax.Expression) blindSpot {
	s := in.scenarios().typicalPool
	if spot := in.dividedPoolBlindSpot(s); spot != checkable {
		return spot
	}
	if _, known := in.simulatedNodes(s); !known {
		pool := in.poolResources()[0]
		if table.PlatformOf(pool.Resource().Type) == nil {
			return blindSpot{"lint has no simulation for the instances of the resource type " + pool.Resource().Type, testManuallyAdvice}
		}
		return severalGroupsBlindSpot(pool)
	}
	if !s.Output(contract.ProviderIDList).IsKnown() {
		return s.unknownValueBlindSpot(noResourceAddress, list)
	}
	return checkable
}

// dividedPoolBlindSpot finds a scaling group that shares the pool with another resource.
func (in *Input) dividedPoolBlindSpot(s *scenario) blindSpot {
	groups, machines := in.activeGroupsAndMachines(s)
	switch {
	case in.mixesGroupAndMachines(s):
		return blindSpot{"it is unknown how the instances are divided between " + groups[0].Address() + " and " + machines[0].Address(), testManuallyAdvice}
	case len(groups) > 1:
		return severalGroupsBlindSpot(groups[0])
	}
	return checkable
}

func severalGroupsBlindSpot(first *flow.Node) blindSpot {
	return blindSpot{"it is unknown how the instances are divided among several scaling groups, such as " + first.Address(), testManuallyAdvice}
}

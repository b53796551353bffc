package machinepool

import (
	"maps"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/contract"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/internal/trial"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/module"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/provider"
)

// assumingUnknownBlocksExist repeats a scenario, an evaluation of the Terraform module with sample inputs, if
// it left the groups or their instances unknown. That happens for a scaling group with
//
//	for_each = var.captf_cluster_outputs.groups
//
// Only a real cluster has that value, so nothing in the group can be evaluated. The repeated scenario
// gives each such block one stand-in instance. Rules can then check sizes, ID prefixes and health, but not
// which instances are listed. Any other scenario is returned unchanged.
func (in *Input) assumingUnknownBlocksExist(s *scenario) *scenario {
	if len(in.poolResources()) == 0 || in.instancesAreKnown(s) || in.mayLackGroup(s) {
		return s
	}

	scenarios := in.scenarios()
	if scenarios.runWithAssumedBlocks == nil { // All repeated scenarios start from this one evaluation.
		scenarios.runWithAssumedBlocks = scenarios.baseRun.WithStandIns(in.providerIDDataSources())
	}

	repeated := &scenario{topic: s.topic, description: s.description, changes: s.changes, size: s.size, assumesUnknownBlocksExist: true}
	cloud := s.Cloud
	listsFailureDomains := s.topic != noDomainsTopic
	if !s.hasExactlyOneGroup() && listsFailureDomains {
		// There is no single group. Try a cluster of one zone, where a module with a group per zone has
		// just one.
		zone := trial.StringList(scenarios.zones[0])
		repeated.changes = inputs{failureDomains: zone, clusterFailureDomains: zone}
		maps.Copy(repeated.changes, s.changes) // The inputs that the scenario sets itself still win.
		cloud = moveToZones(cloud, scenarios.zones[:1])
	}
	repeated.Run = scenarios.runWithAssumedBlocks.With(repeated.changes, cloud)
	return repeated
}

func (in *Input) instancesAreKnown(s *scenario) bool {
	if !slices.ContainsFunc(in.poolResources(), isScalingGroup) {
		return in.poolWithUnknownCount(s) == nil
	}
	return s.simulatesGroup() && s.Output(contract.ProviderIDList).IsKnown()
}

// providerIDDataSources returns the data sources from which the output provider_id_list is built. A repeated
// scenario assumes that they find all instances.
func (in *Input) providerIDDataSources() []*module.Resource {
	list, declared := in.outputExpr(contract.ProviderIDList)
	if !declared {
		return nil
	}

	var sources []*module.Resource
	for _, n := range in.allInputsFlow().SourcesOf(list).Nodes {
		if !n.Managed() {
			sources = append(sources, n.Resource())
		}
	}
	return sources
}

// mayLackGroup reports whether a group or autoscaler with an unknown count may be absent because of the
// scenario's inputs, such as replicas = 0. Assuming that it exists could then cause a false finding.
func (in *Input) mayLackGroup(s *scenario) bool {
	assumption := autoscalingOff
	if s.size.autoscaled {
		assumption = autoscalingOn
	}

	view := in.flowAssuming(assumption)
	for _, n := range view.Nodes() {
		affectsSize := isScalingGroup(n) || n.Kind() == provider.Scaler
		if !affectsSize || !s.HasUnknownCount(n.Address()) {
			continue
		}

		_, mayExist := n.Present() // Does any outcome of the module's conditions give n instances?
		switch {
		case !mayExist:
			return true
		case s.topic == noDomainsTopic && countMayDependOn(view, n, failureDomains):
			return true
		case s.replicas() == 0 && countMayDependOn(view, n, contract.Replicas):
			return true
		}
	}
	return false
}

package machinepool

import (
	"maps"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/contract"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/flow"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/internal/trial"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/module"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/provider"
)

// withStandIns repeats a situation in which the groups or their members are unknown, with stand-ins for
// them. That shows the size of each group, the prefix of the IDs, and health, but not who is listed.
// Any other situation stays as it is.
func (in *Input) withStandIns(s *situation) *situation {
	if len(in.sinks()) == 0 || in.seesPool(s) || in.mayLackGroup(s) {
		return s
	}

	t := in.trials()
	if t.standIns == nil {
		t.standIns = t.base.WithStandIns(in.listedBy())
	}

	repeated := &situation{topic: s.topic, with: s.with, changes: s.changes, size: s.size, standIns: true}
	cloud := s.Cloud
	if s.Group() == "" && s.topic != noDomains {
		// A module with a group in each zone has just one in a cluster of one zone.
		zone := trial.Strings(t.zones[0])
		repeated.changes = inputs{failureDomains: zone, clusterFailureDomains: zone}
		maps.Copy(repeated.changes, s.changes)
		cloud = inZones(cloud, t.zones[:1])
	}
	repeated.Run = t.standIns.With(repeated.changes, cloud)
	return repeated
}

// seesPool reports that the members are known without stand-ins.
func (in *Input) seesPool(s *situation) bool {
	if !slices.ContainsFunc(in.sinks(), isGroup) {
		return in.uncountedSink(s) == nil
	}
	return s.Platform() != nil && s.Output(contract.ProviderIDList).IsKnown()
}

// listedBy are the data sources from which provider_id_list is made.
func (in *Input) listedBy() []*module.Resource {
	list, declared := in.output(contract.ProviderIDList)
	if !declared {
		return nil
	}

	var sources []*module.Resource
	for _, n := range in.flows().Free().SourcesOf(list).Nodes {
		if !n.Managed() {
			sources = append(sources, n.Resource())
		}
	}
	return sources
}

// mayLackGroup reports a group or scaler with unknown instances, which may have none because of the situation.
func (in *Input) mayLackGroup(s *situation) bool {
	mode := fixedMode
	if _, _, scales := s.sizeRange(); scales {
		mode = scaledMode
	}

	view := in.flows().In(mode)
	for _, n := range view.Nodes() {
		holdsSize := isGroup(n) || n.Kind() == provider.Scaler
		if !holdsSize || !s.Uncounted(n.Address()) {
			continue
		}

		_, present := n.Present()
		switch {
		case !present:
			return true
		case s.topic == noDomains && view.Of(n.Presence(), failureDomains) != flow.No:
			return true
		case s.replicas() == 0 && view.Of(n.Presence(), contract.Replicas) != flow.No:
			return true
		}
	}
	return false
}

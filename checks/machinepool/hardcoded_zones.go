package machinepool

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/contract"
)

// hardcodedZones handles a module that ignores var.failure_domains, and both creates and looks up its
// instances in fixed zones. Instances that lint simulates in other zones would be missing from its
// provider_id_list, although the real group can never have them. So lint simulates them in the zones
// that this returns.
//
// The result is nil for any other module, and if the group also uses a zone in which the module does not
// look, which is a real fault.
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

package size

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

// topologyEntries caches Rollout.TopologyEntry, so that the list is not searched for each pool. The
// pools of a Cluster are asked for in a row, so it keeps only the last two Cluster objects: both sides of one.
type topologyEntries struct {
	recent [2]clusterDeployments
}

type clusterDeployments struct {
	cluster *model.Object
	byName  map[string]model.Value
}

func (t *topologyEntries) find(r *rollout.Rollout, cluster *model.Object) model.Value {
	if r.Pool == "" || r.Kind != "MachineDeployment" {
		return r.TopologyEntry(cluster)
	}
	for _, cached := range t.recent {
		if cached.cluster == cluster {
			return cached.byName[r.Pool]
		}
	}
	entries := cluster.Get("spec", "topology", "workers", "machineDeployments").Items()
	byName := make(map[string]model.Value, len(entries))
	for _, entry := range slices.Backward(entries) { // the first of a name counts
		byName[entry.Find("name").Text()] = entry
	}
	t.recent = [2]clusterDeployments{t.recent[1], {cluster, byName}}
	return byName[r.Pool]
}

package propagation

import (
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

func entryNames(cluster *model.Object, workers model.WorkerList) []string {
	entries := cluster.Get("spec", "topology", "workers", workers.Field).Items()
	return lists.Map(entries, func(entry model.Value) string { return entry.Get("name").Text() })
}

// EntryOf returns the name of a worker pool in its Cluster's topology. For a control plane, worker is false.
func EntryOf(o *model.Object) (entry string, worker bool) {
	for _, workers := range model.WorkerLists {
		if o.GroupKind() == workers.Kind {
			entry, _ = o.Label(workers.NameLabel)
			return entry, true
		}
	}
	return "", false
}

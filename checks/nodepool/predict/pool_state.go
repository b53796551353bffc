package predict

import (
	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

// poolState is a NodePool either before or after the change, with the objects that it references. It lets
// the same code read the ConfigMaps of both, so that the results can be compared.
type poolState struct {
	*model.Object
	// version is the requested OpenShift release, or "" if it is unknown.
	version string
	// snapshots are searched for ConfigMaps, in order. A new manifest hides the existing object in the base.
	snapshots []*model.Snapshot
	// cluster is the HostedCluster or nil, and clusterArch the architecture of its release.
	cluster     *model.Object
	clusterArch string
	// hasOlderOperator reports whether the operator is known to be older than v0.1.87.
	hasOlderOperator func() bool
}

func (p *pool) stateAfter() poolState {
	return poolState{
		Object:      p.after,
		version:     p.newVersion.Value,
		snapshots:   []*model.Snapshot{p.snapshots.manifests, p.snapshots.base},
		cluster:     p.cluster.after,
		clusterArch: p.cluster.architecture(p.cluster.after),

		hasOlderOperator: p.hasOlderOperator,
	}
}

func (p *pool) stateBefore() poolState {
	return poolState{
		Object:      p.before,
		version:     p.oldVersion.Value,
		snapshots:   []*model.Snapshot{p.snapshots.base},
		cluster:     p.cluster.before,
		clusterArch: p.cluster.architecture(p.cluster.before),

		hasOlderOperator: p.hasOlderOperator,
	}
}

// content returns the entry of a ConfigMap, or false if the input lacks it.
func (s poolState) content(list configList, name string) (text string, ok bool) {
	for _, snapshot := range s.snapshots {
		if o := getObject(snapshot, nodepool.ConfigMapKind, s.Namespace, name); o != nil {
			return o.Find("data", list.key).Text(), o.Find("data").Exists()
		}
	}
	return "", false
}

// documents returns the manifests in a list of ConfigMaps, and whether all could be read.
func (s poolState) documents(list configList) (docs []document, complete bool) {
	complete = true
	for _, ref := range s.Find("spec", list.field).Items() {
		text, ok := s.content(list, ref.Find("name").Text())
		complete = complete && ok
		for _, d := range list.manifests(text) {
			d.ref = ref.Find("name")
			complete = complete && d.kind() != ""
			docs = append(docs, d)
		}
	}
	return docs, complete
}

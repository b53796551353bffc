package arrival

import (
	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/propagation"
)

// Effect is what a change does to a pool.
type Effect int

// The effects.
const (
	// Changed pools are scaled, or may roll.
	Changed Effect = iota
	// Created pools may be absent at first. That includes those which are deleted and created again.
	Created
	Deleted
	// Unblocked pools do not roll according to their verdict, but the change may start or unblock an
	// earlier rollout.
	Unblocked
)

// Pool is a pool that a change concerns. The manifests do not always name the live object, so it has
// one of these forms:
//
//	                                   Definition     Kind               Entry
//	A pool with its own manifest       that pool      its kind
//	A worker of a topology             the Cluster    its kind           its name there
//	The control plane of a topology    the Cluster    its kind
//	All pools of a deleted cluster     that cluster   the cluster's kind
//	All NodePools that use a ConfigMap the ConfigMap  NodePool
type Pool struct {
	Definition model.Reference
	// Cluster has an empty name if the input does not show it.
	Cluster model.Reference
	Kind    string
	Entry   string
	Effect  Effect

	edits []*edit
	// rolls is true if `check` is certain that the change starts a rollout.
	rolls bool
	// manifests are those of the definition and of the Cluster after the change.
	manifests []*model.Object
	// notComparable is true if nothing that changes the pool can be compared with the cluster, as for a Secret.
	notComparable bool
	// clusterDeleted is true if the change deletes the pool's Cluster or HostedCluster.
	clusterDeleted bool
	// ofEarlierCommit is true if only commits before the base concern the pool.
	ofEarlierCommit bool
}

func (p *Pool) isCluster() bool {
	return p.Kind == manifest.Cluster.Kind || p.Kind == manifest.HostedCluster.Kind
}

func (p *Pool) inTopology() bool { return p.Definition.GroupKind == manifest.Cluster && !p.isCluster() }

// lacksEntry reports whether the pool is a worker of a topology that does not list it.
func (p *Pool) lacksEntry(cluster *model.Object) bool {
	entry := rollout.Rollout{Kind: p.Kind, Pool: p.Entry}.TopologyEntry(cluster)
	return p.inTopology() && p.Entry != "" && !entry.Exists()
}

// matches reports whether a live pool is the one that p describes.
func (p *Pool) matches(live propagation.Pool) bool {
	if p.isNodeConfig() {
		return p.isConfigOf(live)
	}
	if !p.isCluster() && !p.inTopology() {
		return live.Reference() == p.Definition
	}
	if clusterOf(live.Kind, live.Namespace, live.Cluster) != p.Definition {
		return false
	}
	entry, worker := propagation.EntryOf(live.Object)
	if p.Entry == "" {
		return p.isCluster() || !worker
	}
	return live.Kind == p.Kind && entry == p.Entry
}

func (p *Pool) String() string {
	if !p.inTopology() {
		return displayName(p.Definition)
	}
	if p.Entry == "" {
		return "the control plane of " + displayName(p.Definition)
	}
	return "pool " + p.Entry + " of " + displayName(p.Definition)
}

func displayName(ref model.Reference) string { return ref.Kind + " " + ref.Namespace + "/" + ref.Name }

func clusterOf(poolKind, namespace, name string) model.Reference {
	if poolKind == manifest.NodePool.Kind || poolKind == manifest.HostedCluster.Kind {
		return model.Reference{GroupKind: manifest.HostedCluster, Namespace: namespace, Name: name}
	}
	return model.Reference{GroupKind: manifest.Cluster, Namespace: namespace, Name: name}
}

// Plan lists the pools and edits to wait for after a change.
type Plan struct {
	Pools []*Pool
	// Notes say what is not waited for, or is unlikely to arrive.
	Notes []string
	// Unevaluated names the parts of the change that may concern other pools, each with a remedy.
	Unevaluated []string
	// Inputs are the files that the rendered units (charts, Kustomizations and the like) read.
	Inputs []string

	// refusals are the objects whose change `check` expects the cluster to refuse. The finished plan
	// keeps only those that the first poll can confirm or refute.
	refusals []model.Reference
	// withoutBase is true if the plan is for all pools of the input.
	withoutBase bool
}

func (p *Plan) edits() []*edit {
	return lists.Distinct(lists.FlatMap(p.Pools, func(pool *Pool) []*edit { return pool.edits }))
}

// references lists the edited objects, and the definitions and Clusters of the pools.
func (p *Plan) references() []model.Reference {
	var refs []model.Reference
	for _, e := range p.edits() {
		refs = append(refs, e.ref)
	}
	for _, pool := range p.Pools {
		refs = append(refs, pool.Definition, pool.Cluster)
	}
	return lists.Distinct(refs)
}

// Clusters lists the Clusters whose pools must be read, and the pools whose Cluster is unknown. A
// reference without a name means all pools of its kind in the namespace.
func (p *Plan) Clusters() []model.Reference {
	return lists.Distinct(lists.Map(p.Pools, func(pool *Pool) model.Reference {
		if pool.isNodeConfig() {
			return model.Reference{GroupKind: manifest.NodePool, Namespace: pool.Definition.Namespace}
		}
		if pool.Cluster.Name == "" {
			return pool.Definition
		}
		return pool.Cluster
	}))
}

package arrival

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/waitrun/propagation"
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
	// Unblocked pools are not rolled by the change itself. But it may let an earlier rollout go on, as by
	// adding a template that was missing.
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

	// edits are the changed fields of the Definition, and then those of the objects that it depends on.
	edits []*edit
	// rolls is true if `check` is certain that the change starts a rollout, and mayRoll if it cannot rule one out.
	rolls, mayRoll bool
	// rollsOnlyForVersion is true if `check` names no cause of that rollout other than a version.
	rollsOnlyForVersion bool
	// rollsOnlyForFirstValues is true if it rolls only for fields that the old manifest left to the cloud.
	rollsOnlyForFirstValues bool
	// manifests are those of the definition and of the Cluster after the change.
	manifests []*model.Object
	// arrivalUnobservable is true if nothing that changes the pool can be compared with the cluster, as for a Secret.
	arrivalUnobservable bool
	// clusterDeleted is true if the change deletes the pool's Cluster or HostedCluster.
	clusterDeleted bool
	// unpruned is true if the pool has left an Application, and Argo CD is not expected to delete it.
	unpruned bool
	// ofEarlierCommit is true if the pool is changed only by an earlier commit, which comes with the same sync.
	ofEarlierCommit bool
}

func (p *Pool) standsForWholeCluster() bool {
	return p.Kind == model.ClusterKind.Kind || p.Kind == manifest.HostedCluster.Kind
}

func (p *Pool) inTopology() bool {
	return p.Definition.GroupKind == model.ClusterKind && !p.standsForWholeCluster()
}

// lacksEntry reports whether the pool is a worker of a topology that does not list it.
func (p *Pool) lacksEntry(cluster *model.Object) bool {
	entry := rollout.Rollout{Kind: p.Kind, Pool: p.Entry}.TopologyEntry(cluster)
	return p.inTopology() && p.Entry != "" && !entry.Exists()
}

// matches reports whether a live pool is the one that p describes.
func (p *Pool) matches(live propagation.Pool) bool {
	inDefiningCluster := clusterOf(live.Kind, live.Namespace, live.Cluster) == p.Definition
	entry, isWorker := propagation.EntryOf(live.Object)
	switch {
	case p.standsForConfigMapUsers():
		return p.isConfigOf(live)
	case !p.standsForWholeCluster() && !p.inTopology(): // a pool with its own manifest
		return live.Reference() == p.Definition
	case p.Entry != "": // a worker of a topology
		return inDefiningCluster && live.Kind == p.Kind && entry == p.Entry
	case p.standsForWholeCluster():
		return inDefiningCluster
	}
	return inDefiningCluster && !isWorker // the control plane of a topology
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
	if poolKind == model.NodePoolKind.Kind || poolKind == manifest.HostedCluster.Kind {
		return model.Reference{GroupKind: manifest.HostedCluster, Namespace: namespace, Name: name}
	}
	return model.Reference{GroupKind: model.ClusterKind, Namespace: namespace, Name: name}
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
}

func (p *Plan) edits() []*edit {
	return lists.Distinct(lists.FlatMap(p.Pools, func(pool *Pool) []*edit { return pool.edits }))
}

// references lists the edited objects, and the definitions and Clusters of the pools.
func (p *Plan) references() []model.Reference {
	refs := lists.Map(p.edits(), func(e *edit) model.Reference { return e.ref })
	for _, pool := range p.Pools {
		refs = append(refs, pool.Definition, pool.Cluster)
	}
	return lists.Distinct(refs)
}

// Clusters lists the Clusters whose pools must be read, and the pools whose Cluster is unknown. A
// reference without a name means all pools of its kind in the namespace.
func (p *Plan) Clusters() []model.Reference {
	return lists.Distinct(lists.Map(p.Pools, func(pool *Pool) model.Reference {
		if pool.standsForConfigMapUsers() {
			return model.Reference{GroupKind: model.NodePoolKind, Namespace: pool.Definition.Namespace}
		}
		if pool.Cluster.Name == "" {
			return pool.Definition
		}
		return pool.Cluster
	}))
}

// hasOnlyRefusedEdits reports whether the commit does not roll the pool, and an API server would refuse all its
// edits. There is then nothing to wait for in any cluster.
func (p *Pool) hasOnlyRefusedEdits() bool {
	accepted := func(e *edit) bool { return !e.refused }
	return p.Effect == Unblocked && len(p.edits) > 0 && !slices.ContainsFunc(p.edits, accepted)
}

// isOnlyUnblocked reports whether the change can only unblock an earlier rollout of the pool. That
// includes a pool whose only edits create objects, such as a template that it lacked.
func (p *Pool) isOnlyUnblocked() bool {
	isEdited := func(e *edit) bool { return !e.created }
	return p.Effect == Unblocked || p.Effect == Changed && !slices.ContainsFunc(p.edits, isEdited)
}

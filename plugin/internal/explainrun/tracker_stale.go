package explainrun

import (
	"maps"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/health"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/install"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/source"
)

// staleness says which clusters a watch must evaluate again. It works on whole clusters, because their
// pools wait for each other.
type staleness struct {
	clusters *clusterPartition
	// allStale overrides staleKeys.
	allStale  bool
	staleKeys map[clusterKey]bool
	// unhealthy are the clusters with a pool that is not Healthy. More changes affect them, because their
	// evaluation also searches Events and providers' objects for the cause.
	unhealthy map[clusterKey]bool
}

// staleClusters finds the clusters with a changed object, or with a pool whose time limit has ended.
func (t *tracker) staleClusters(changes []source.Change) *staleness {
	s := &staleness{
		clusters:  partitionByCluster(t.listed.snapshot),
		staleKeys: map[clusterKey]bool{},
		unhealthy: map[clusterKey]bool{},
	}
	changed := map[model.Reference]bool{}
	for _, c := range changes {
		changed[c.Reference] = true
		changed[model.Reference{GroupKind: c.GroupKind, Namespace: c.Namespace}] = true // the list that contains it
	}
	for _, p := range t.pools {
		key := s.clusters.keyOf(p.Object)
		// An object that a pool requested can have the namespace and labels of another cluster.
		if t.isDue(p) || slices.ContainsFunc(p.requested, func(ref model.Reference) bool { return changed[ref] }) {
			s.staleKeys[key] = true
		}
		if p.Health != health.Healthy {
			s.unhealthy[key] = true
		}
	}
	for _, c := range changes {
		s.markAffected(c)
	}
	return s
}

// markAffected marks the clusters that a change can affect as stale:
//
//	The changed object is                              It can affect
//	part of one cluster, like a Machine                that cluster
//	shared, like a template beside some Clusters       those, and unhealthy clusters elsewhere
//	in a namespace without pools, like a controller    any cluster, depending on its kind
func (s *staleness) markAffected(c source.Change) {
	// Without an object, the owner is known only if the namespace is that of a hosted control plane.
	owner := clusterKey{namespace: c.Namespace}
	if c.Object != nil {
		owner = s.clusters.keyOf(c.Object)
	}
	inNamespace := s.clusters.byNamespace[c.Namespace]

	switch {
	case s.clusters.known[owner]:
		s.markReadersOf(c.GroupKind, []clusterKey{owner})
	case len(inNamespace) == 0:
		s.markForNamespaceWithoutPools(c)
	default:
		s.markReadersOf(c.GroupKind, inNamespace)
		s.markForSharedObject(c.GroupKind, owner)
	}
}

// markReadersOf marks the candidates whose evaluation reads objects of a kind. Events and providers'
// objects are read only for pools that are not Healthy.
func (s *staleness) markReadersOf(kind model.GroupKind, candidates []clusterKey) {
	for _, key := range candidates {
		if onlyReadForCauses := health.CanExplainHealth(kind); s.unhealthy[key] || !onlyReadForCauses {
			s.staleKeys[key] = true
		}
	}
}

func (s *staleness) markForNamespaceWithoutPools(c source.Change) {
	switch {
	case c.GroupKind == nodepool.SecretKind && c.Object != nil && !belongsToNodePool(c.Object):
	// An unrelated Secret, such as one in kube-system, affects no pool.
	case health.CanExplainHealth(c.GroupKind):
		maps.Copy(s.staleKeys, s.unhealthy) // Any unhealthy pool may use this Event or provider's object.
	default:
		s.allStale = true
	}
}

// markForSharedObject marks what an object of no known cluster can affect, apart from the clusters in its
// own namespace.
func (s *staleness) markForSharedObject(kind model.GroupKind, owner clusterKey) {
	if kind == model.DeploymentKind || install.IsInstallerKind(kind) {
		s.allStale = true // A controller serves every namespace.
		return
	}
	// The object may belong to a pool whose Cluster is missing. Every evaluation includes such pools, so
	// it is enough to cause one, even with a key that matches no cluster.
	s.staleKeys[owner] = true
	if kind != health.EventKind {
		maps.Copy(s.staleKeys, s.unhealthy) // A BareMetalHost or a ClusterClass can hold the cause of a pool elsewhere.
	}
}

// isFresh reports whether an object belongs to a known cluster that is not stale.
func (s *staleness) isFresh(o *model.Object) bool { return s.clusters.belongsToOther(o, s.staleKeys) }

// canOmit reports whether an evaluation of the stale clusters can do without the object.
func (s *staleness) canOmit(o *model.Object) bool { return s.clusters.canOmit(o, s.staleKeys) }

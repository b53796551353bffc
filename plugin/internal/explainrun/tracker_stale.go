package explainrun

import (
	"cmp"
	"maps"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/pools"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/health"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/install"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/live"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/source"
)

// clusterKey names a Cluster. For a HostedCluster it has only the control-plane namespace,
// so that two which share one stay together.
type clusterKey struct{ namespace, name string }

// staleness says which clusters a watch must evaluate again (the stale ones). It works on whole
// clusters, because their pools wait for each other. Objects of unknown clusters are always evaluated.
type staleness struct {
	clusterIndex model.Clusters
	// known are the clusters of the snapshot, and byNamespace has them by the namespace of their pools.
	known       map[clusterKey]bool
	byNamespace map[string][]clusterKey

	allStale  bool
	staleKeys map[clusterKey]bool
}

// staleClusters finds the clusters with a changed object, or with a pool whose time limit has ended.
func (t *tracker) staleClusters(changes []source.Change) *staleness {
	s := newStaleness(t.listed.snapshot)
	unhealthy := map[clusterKey]bool{}
	changed := map[model.Reference]bool{}
	for _, c := range changes {
		changed[c.Reference] = true
		changed[model.Reference{GroupKind: c.GroupKind, Namespace: c.Namespace}] = true // the list that contains it
	}
	for _, p := range t.pools {
		key := s.keyOf(p.Object)
		// An object that a pool requested can have the namespace and labels of another cluster.
		if t.isDue(p) || slices.ContainsFunc(p.requested, func(ref model.Reference) bool { return changed[ref] }) {
			s.staleKeys[key] = true
		}
		if p.Health != health.Healthy {
			unhealthy[key] = true
		}
	}
	for _, c := range changes {
		s.markAffected(c, unhealthy)
	}
	return s
}

func newStaleness(snapshot *model.Snapshot) *staleness {
	s := &staleness{
		clusterIndex: model.FindClusters(snapshot),
		known:        map[clusterKey]bool{}, byNamespace: map[string][]clusterKey{}, staleKeys: map[clusterKey]bool{},
	}
	for _, kind := range []model.GroupKind{nodepool.HostedClusterKind, nodepool.NodePoolKind, pools.ClusterKind} {
		for _, o := range snapshot.List(kind, "") {
			if kind == pools.ClusterKind && pools.Hosted(o) {
				continue
			}
			if key := s.keyOf(o); !s.known[key] {
				s.known[key] = true
				s.byNamespace[o.Namespace] = append(s.byNamespace[o.Namespace], key)
			}
		}
	}
	return s
}

// keyOf returns the key of an object's cluster. It is zero for an object that clusters can share.
func (s *staleness) keyOf(o *model.Object) clusterKey {
	keyIfControlPlaneNamespace := clusterKey{namespace: o.Namespace}
	switch kind := o.GroupKind(); {
	case kind == nodepool.NodePoolKind:
		return clusterKey{namespace: live.ControlPlaneNamespace(o)}
	case kind == nodepool.HostedClusterKind:
		return clusterKey{namespace: nodepool.ControlPlaneNamespace(o.Namespace, o.Name)}
	case s.known[keyIfControlPlaneNamespace]:
		return keyIfControlPlaneNamespace
	case kind == nodepool.SecretKind, strings.HasSuffix(kind.Kind, "Template"):
		return clusterKey{} // whatever its labels say, other clusters can use it
	}
	if belongsToNodePool(o) {
		return clusterKey{}
	}
	return clusterKey{o.Namespace, s.clusterIndex.Of(o)}
}

// markAffected marks the clusters that a change can affect as stale: the object's own cluster if that
// is known, or else those with pools in its namespace, and for shared objects others too.
func (s *staleness) markAffected(c source.Change, unhealthy map[clusterKey]bool) {
	changedKey := clusterKey{namespace: c.Namespace}
	if c.Object != nil {
		changedKey = s.keyOf(c.Object)
	}
	affected := s.byNamespace[c.Namespace]

	switch {
	case s.known[changedKey]:
		affected = []clusterKey{changedKey}
	case c.GroupKind == nodepool.SecretKind && c.Object != nil && len(affected) == 0 && !belongsToNodePool(c.Object):
		return // a Secret in a namespace without pools
	case health.CanExplainHealth(c.GroupKind) && len(affected) == 0:
		maps.Copy(s.staleKeys, unhealthy) // an Event or provider's object that any unhealthy pool may use
	case len(affected) == 0, c.GroupKind == install.DeploymentKind, install.IsInstallerKind(c.GroupKind):
		s.allStale = true // a controller serves every namespace
	default:
		s.staleKeys[changedKey] = true // pools without a cluster are part of every evaluation
		if c.GroupKind != health.EventKind {
			maps.Copy(s.staleKeys, unhealthy) // a host or a ClusterClass can hold the cause of a pool elsewhere
		}
	}
	for _, key := range affected {
		// Events and providers' objects are read only for pools that are not Healthy.
		if unhealthy[key] || !health.CanExplainHealth(c.GroupKind) {
			s.staleKeys[key] = true
		}
	}
}

func belongsToNodePool(o *model.Object) bool {
	_, ok := nodepool.Owner(o)
	return ok
}

// isFresh reports whether an object belongs to a known cluster that is not stale.
func (s *staleness) isFresh(o *model.Object) bool {
	key := s.keyOf(o)
	return s.known[key] && !s.staleKeys[key]
}

// canOmit reports whether an evaluation can do without the object. It needs all Clusters and
// HostedClusters to assign the other objects.
func (s *staleness) canOmit(o *model.Object) bool {
	kind := o.GroupKind()
	return kind != pools.ClusterKind && kind != nodepool.HostedClusterKind && s.isFresh(o)
}

// batchObjects is about how many objects are evaluated at once.
const batchObjects = 12_000

func batches(whole *model.Snapshot) []*model.Snapshot {
	return divide(whole, 1+whole.Objects()/batchObjects)
}

// divide splits a snapshot by clusters. Each part also keeps the objects that clusters can share.
func divide(whole *model.Snapshot, parts int) []*model.Snapshot {
	if parts == 1 {
		return []*model.Snapshot{whole}
	}
	s := newStaleness(whole)
	keys := slices.SortedFunc(maps.Keys(s.known), func(a, b clusterKey) int {
		return cmp.Or(cmp.Compare(a.namespace, b.namespace), cmp.Compare(a.name, b.name))
	})
	out := make([]*model.Snapshot, parts)
	for part := range out {
		clear(s.staleKeys)
		for i := part; i < len(keys); i += parts {
			s.staleKeys[keys[i]] = true
		}
		out[part] = whole.Without(s.canOmit)
	}
	return out
}

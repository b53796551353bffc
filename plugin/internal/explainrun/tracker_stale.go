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

// staleness says which clusters must be evaluated again. A cluster is the unit, because its
// pools wait for each other. Only what is known to belong to another cluster is left out.
type staleness struct {
	clusters model.Clusters
	// known are the clusters of the snapshot, and homes has them by the namespace of their pools.
	known map[clusterKey]bool
	homes map[string][]clusterKey

	all  bool
	keys map[clusterKey]bool
}

// staleClusters are those with a change, or with a pool that is due.
func (t *tracker) staleClusters(changes []source.Change) *staleness {
	s := newStaleness(t.listed.snapshot)
	unwell := map[clusterKey]bool{}
	changed := map[model.Reference]bool{}
	for _, c := range changes {
		changed[c.Reference] = true
		changed[model.Reference{GroupKind: c.GroupKind, Namespace: c.Namespace}] = true
	}
	for _, p := range t.pools {
		key := s.keyOf(p.Object)
		// The namespace and the labels of what a pool has asked for can be those of another cluster.
		if t.isDue(p) || slices.ContainsFunc(p.asked, func(ref model.Reference) bool { return changed[ref] }) {
			s.keys[key] = true
		}
		if p.Health != health.Healthy {
			unwell[key] = true
		}
	}
	for _, c := range changes {
		s.mark(c, unwell)
	}
	return s
}

func newStaleness(snapshot *model.Snapshot) *staleness {
	s := &staleness{
		clusters: model.FindClusters(snapshot),
		known:    map[clusterKey]bool{}, homes: map[string][]clusterKey{}, keys: map[clusterKey]bool{},
	}
	for _, kind := range []model.GroupKind{nodepool.HostedClusterKind, nodepool.NodePoolKind, pools.ClusterKind} {
		for _, o := range snapshot.List(kind, "") {
			if kind == pools.ClusterKind && pools.Hosted(o) {
				continue
			}
			if key := s.keyOf(o); !s.known[key] {
				s.known[key] = true
				s.homes[o.Namespace] = append(s.homes[o.Namespace], key)
			}
		}
	}
	return s
}

// keyOf names the cluster of an object, which may be none that is known.
func (s *staleness) keyOf(o *model.Object) clusterKey {
	plane := clusterKey{namespace: o.Namespace}
	switch kind := o.GroupKind(); {
	case kind == nodepool.NodePoolKind:
		return clusterKey{namespace: live.PlaneOf(o)}
	case kind == nodepool.HostedClusterKind:
		return clusterKey{namespace: nodepool.ControlPlaneNamespace(o.Namespace, o.Name)}
	case s.known[plane]:
		return plane
	case kind == nodepool.SecretKind, strings.HasSuffix(kind.Kind, "Template"):
		return clusterKey{} // whatever its labels say, other clusters can use it
	}
	if belongsToNodePool(o) {
		return clusterKey{}
	}
	return clusterKey{o.Namespace, s.clusters.Of(o)}
}

// mark finds the clusters that a change can affect.
func (s *staleness) mark(c source.Change, unwell map[clusterKey]bool) {
	own := clusterKey{namespace: c.Namespace}
	if c.Object != nil {
		own = s.keyOf(c.Object)
	}
	candidates := s.homes[c.Namespace]
	switch {
	case s.known[own]:
		candidates = []clusterKey{own}
	case c.GroupKind == nodepool.SecretKind && c.Object != nil && len(candidates) == 0 && !belongsToNodePool(c.Object):
		return // one of the many that no pool can name
	case health.Reads(c.GroupKind) && len(candidates) == 0:
		maps.Copy(s.keys, unwell)
	case len(candidates) == 0, c.GroupKind == install.DeploymentKind, install.Reads(c.GroupKind):
		s.all = true // a controller serves every namespace
	default:
		s.keys[own] = true // pools without a cluster are part of every evaluation
		if c.GroupKind != health.EventKind {
			maps.Copy(s.keys, unwell) // a host or a ClusterClass can hold the cause of a pool elsewhere
		}
	}
	for _, key := range candidates {
		// Events and the objects behind machines are read only for pools that are not Healthy.
		if unwell[key] || !health.Reads(c.GroupKind) {
			s.keys[key] = true
		}
	}
}

func belongsToNodePool(o *model.Object) bool {
	_, ok := nodepool.Owner(o)
	return ok
}

// spares is true for an object of a cluster that needs no evaluation.
func (s *staleness) spares(o *model.Object) bool {
	key := s.keyOf(o)
	return s.known[key] && !s.keys[key]
}

// leavesOut keeps all Clusters and HostedClusters, which tell what kinds and namespaces mean.
func (s *staleness) leavesOut(o *model.Object) bool {
	kind := o.GroupKind()
	return kind != pools.ClusterKind && kind != nodepool.HostedClusterKind && s.spares(o)
}

// batchObjects is about how many objects are evaluated at once.
const batchObjects = 12_000

// batches divides a snapshot by clusters.
func batches(whole *model.Snapshot) []*model.Snapshot {
	return divide(whole, 1+whole.Objects()/batchObjects)
}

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
		clear(s.keys)
		for i := part; i < len(keys); i += parts {
			s.keys[keys[i]] = true
		}
		out[part] = whole.Without(s.leavesOut)
	}
	return out
}

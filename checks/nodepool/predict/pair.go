package predict

import (
	"cmp"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/version"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// affectedPools returns the pools that the change may affect. It computes them once, because rules may
// run concurrently.
func (in *Input) affectedPools() []*pool {
	in.once.Do(func() {
		if len(in.New.ListUnambiguous(model.NodePoolKind))+len(in.Base.ListUnambiguous(model.NodePoolKind)) > 0 {
			in.pools = newPoolPairer(in).readPools()
		}
	})
	return in.pools
}

type namespacedName struct{ namespace, name string }

// poolPairer pairs each NodePool in the new manifests with the one in the base, which has the existing objects.
type poolPairer struct {
	input     *Input
	snapshots snapshots
	// basePools are the NodePools of the base with their Secrets and workloads.
	basePools map[namespacedName]*nodepool.Pool
	// manifestPools are the NodePools of the manifests, linked to objects from both. The version of
	// a release image that is given by digest may show only in the base, as in a HostedCluster's history.
	manifestPools map[namespacedName]*nodepool.Pool
	// rejected holds the first reason for each object that the API server rejects.
	rejected                         map[model.Reference]string
	clustersWithBasePools            map[namespacedName]bool
	oldestSupported, newestSupported version.Version
	// clusters caches the results of clusterOf.
	clusters map[namespacedName]*cluster
}

func newPoolPairer(in *Input) *poolPairer {
	r := &poolPairer{
		input:                 in,
		snapshots:             snapshots{manifests: in.New, base: in.Base},
		rejected:              map[model.Reference]string{},
		clustersWithBasePools: map[namespacedName]bool{},
		clusters:              map[namespacedName]*cluster{},
	}
	for _, f := range slices.Backward(in.Rejected) { // backwards, so that the first reason stays
		r.rejected[f.Object.Reference()] = strings.TrimPrefix(f.Field+": "+f.Message, ": ")
	}
	for _, o := range in.Base.ListUnambiguous(model.NodePoolKind) {
		r.clustersWithBasePools[namespacedName{o.Namespace, clusterName(o)}] = true
	}
	if in.Base != nil {
		r.basePools = poolsByName(in.Base, in.Parameters)
	}

	all := r.manifestPoolsOverBase()
	r.manifestPools = poolsByName(all, in.Parameters)
	r.oldestSupported, r.newestSupported = nodepool.Supported(all)
	return r
}

// readPools returns the NodePools of the manifests, and those of the base that the manifests affect,
// for example through a ConfigMap.
func (r *poolPairer) readPools() []*pool {
	pools := lists.Map(r.snapshots.manifests.ListUnambiguous(model.NodePoolKind), r.readPool)
	for _, o := range r.snapshots.base.ListUnambiguous(model.NodePoolKind) {
		_, inManifests := r.snapshots.manifests.Get(model.NodePoolKind, o.Namespace, o.Name)
		if !inManifests && r.isAffectedByManifests(o) {
			pools = append(pools, r.readPool(o))
		}
	}

	slices.SortFunc(pools, func(a, b *pool) int {
		return cmp.Or(cmp.Compare(a.after.Namespace, b.after.Namespace), cmp.Compare(a.after.Name, b.after.Name))
	})
	return pools
}

// readPool pairs a NodePool with its object in the base, and reads the versions of both.
func (r *poolPairer) readPool(o *model.Object) *pool {
	key := namespacedName{o.Namespace, o.Name}
	existing := r.basePools[key]
	wanted := cmp.Or(r.manifestPools[key], existing)
	p := &pool{
		after:           o,
		before:          getObject(r.snapshots.base, model.NodePoolKind, o.Namespace, o.Name),
		basePool:        existing,
		cluster:         r.clusterOf(o),
		snapshots:       r.snapshots,
		parameters:      r.input.Parameters,
		newVersion:      wanted.RequestedVersion(),
		oldestSupported: r.oldestSupported,
		newestSupported: r.newestSupported,
		operator:        func() nodepool.Operator { return cmp.Or(existing, wanted).JudgeOperator() },
		apiRejection:    r.rejected[o.Reference()],
		admitted:        r.input.Admitted[o.Reference()],
	}
	p.existenceKnown = p.before != nil || r.knowsAllPools(o)
	if existing != nil {
		p.oldVersion = existing.RequestedVersion()
		if existing.ReleaseImage() == wanted.ReleaseImage() {
			p.newVersion = p.oldVersion // the existing pool has a status, and may know the version better
		}
	}
	if p.before != nil {
		p.storedCluster = r.clusterOf(p.before)
	}

	p.newReconcileErrors = p.findNewReconcileErrors()
	p.readCompletedVersion()
	p.noteMissingInputs()
	return p
}

func poolsByName(s *model.Snapshot, params nodepool.Parameters) map[namespacedName]*nodepool.Pool {
	out := map[namespacedName]*nodepool.Pool{}
	for _, p := range nodepool.NewFleet(s, params).Pools() {
		out[namespacedName{p.Namespace, p.Name}] = p
	}
	return out
}

// manifestPoolsOverBase returns the base with the NodePools of the manifests instead of its own. It
// prefers the base's HostedCluster, because a manifest has no version history.
func (r *poolPairer) manifestPoolsOverBase() *model.Snapshot {
	b := model.NewBuilder() // of two copies, it keeps the first, unless the other has a newer resourceVersion
	for _, o := range r.snapshots.manifests.ListUnambiguous(model.NodePoolKind) {
		b.Add(o)
	}

	for _, snapshot := range []*model.Snapshot{r.snapshots.base, r.snapshots.manifests} {
		if snapshot == nil {
			continue
		}
		for _, o := range snapshot.All() {
			if nodepool.Relevant(o.GroupKind()) && o.GroupKind() != model.NodePoolKind {
				b.Add(o)
			}
		}
	}
	return b.Snapshot()
}

// knowsAllPools reports whether a NodePool that the base lacks is known to be new.
func (r *poolPairer) knowsAllPools(o *model.Object) bool {
	if r.snapshots.base == nil || r.input.Whole { // Whole means that the base has all existing objects
		return true
	}
	// A base with one pool of a HostedCluster is taken to have all of them.
	hasSiblings := r.clustersWithBasePools[namespacedName{o.Namespace, clusterName(o)}]
	return hasSiblings || r.snapshots.base.Complete(model.NodePoolKind, o.Namespace)
}

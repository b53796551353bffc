package predict

import (
	"cmp"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/hypershift/reconcile"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/version"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// affectedPools returns the pools that the change may affect. It computes them once, because rules may
// run concurrently.
func (in *Input) affectedPools() []*pool {
	in.once.Do(func() {
		if len(listObjects(in.New, nodepool.NodePoolKind))+len(listObjects(in.Base, nodepool.NodePoolKind)) > 0 {
			in.pools = newReader(in).readPools()
		}
	})
	return in.pools
}

type namespacedName struct{ namespace, name string }

// reader finds the pools of an Input and the objects that belong to them.
type reader struct {
	*Input
	sides sides
	// basePools are the NodePools of the base with their Secrets and workloads.
	basePools map[namespacedName]*nodepool.Pool
	// manifestPools are the NodePools of the manifests, linked to objects of either side. The version of
	// a release image that is given by digest may show only in the base, as in a HostedCluster's history.
	manifestPools map[namespacedName]*nodepool.Pool
	// rejected holds the first reason for each object that the API server rejects.
	rejected                         map[model.Reference]string
	clustersWithBasePools            map[namespacedName]bool
	oldestSupported, newestSupported version.Version
	// clusters caches the results of clusterOf.
	clusters map[namespacedName]*cluster
}

func newReader(in *Input) *reader {
	r := &reader{
		Input:                 in,
		sides:                 sides{manifests: in.New, base: in.Base},
		rejected:              map[model.Reference]string{},
		clustersWithBasePools: map[namespacedName]bool{},
		clusters:              map[namespacedName]*cluster{},
	}
	for _, f := range slices.Backward(in.Rejected) {
		r.rejected[f.Object.Reference()] = strings.TrimPrefix(f.Field+": "+f.Message, ": ")
	}
	for _, o := range listObjects(in.Base, nodepool.NodePoolKind) {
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
func (r *reader) readPools() []*pool {
	pools := lists.Map(listObjects(r.New, nodepool.NodePoolKind), r.readPool)
	for _, o := range listObjects(r.Base, nodepool.NodePoolKind) {
		_, inManifests := r.New.Get(nodepool.NodePoolKind, o.Namespace, o.Name)
		if inManifests || r.SameFiles { // added above, or deleted from the files that the base was read from
			continue
		}
		if r.isAffectedByManifests(o) {
			pools = append(pools, r.readPool(o))
		}
	}

	slices.SortFunc(pools, func(a, b *pool) int {
		return cmp.Or(cmp.Compare(a.object.Namespace, b.object.Namespace), cmp.Compare(a.object.Name, b.object.Name))
	})
	return pools
}

// readPool pairs a NodePool with its object in the base, and reads the versions of both.
func (r *reader) readPool(o *model.Object) *pool {
	key := namespacedName{o.Namespace, o.Name}
	existing := r.basePools[key]
	wanted := cmp.Or(r.manifestPools[key], existing)
	p := &pool{
		object:          o,
		old:             getObject(r.Base, nodepool.NodePoolKind, o.Namespace, o.Name),
		existing:        existing,
		cluster:         r.clusterOf(o),
		sides:           r.sides,
		parameters:      r.Parameters,
		newVersion:      wanted.RequestedVersion(),
		oldestSupported: r.oldestSupported,
		newestSupported: r.newestSupported,
		operator:        func() nodepool.Operator { return cmp.Or(existing, wanted).JudgeOperator() },
		rejection:       r.rejected[o.Reference()],
	}
	p.existenceKnown = p.old != nil || r.knowsAllPools(o)
	if existing != nil {
		p.oldVersion = existing.RequestedVersion()
		if existing.ReleaseImage() == wanted.ReleaseImage() {
			p.newVersion = p.oldVersion // the existing pool has a status, and may know the version better
		}
	}
	if p.old != nil {
		p.storedCluster = r.clusterOf(p.old)
	}

	p.newMistakes = p.findNewMistakes()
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
func (r *reader) manifestPoolsOverBase() *model.Snapshot {
	b := model.NewBuilder()
	for _, o := range listObjects(r.New, nodepool.NodePoolKind) {
		b.Add(o)
	}

	for _, side := range []*model.Snapshot{r.Base, r.New} {
		if side == nil {
			continue
		}
		for _, o := range side.All() {
			if nodepool.Relevant(o.GroupKind()) && o.GroupKind() != nodepool.NodePoolKind {
				b.Add(o)
			}
		}
	}
	return b.Snapshot()
}

// knowsAllPools reports whether a NodePool that the base lacks is known to be new.
func (r *reader) knowsAllPools(o *model.Object) bool {
	if r.Base == nil || r.Whole { // Whole means that the base has all existing objects
		return true
	}
	hasSiblings := r.clustersWithBasePools[namespacedName{o.Namespace, clusterName(o)}]
	return hasSiblings || r.Base.Complete(nodepool.NodePoolKind, o.Namespace)
}

// isAffectedByManifests reports whether the manifests have an object on which a pool of the base
// depends.
func (r *reader) isAffectedByManifests(o *model.Object) bool {
	if getObject(r.New, nodepool.HostedClusterKind, o.Namespace, clusterName(o)) != nil {
		return true
	}

	for _, field := range []string{"config", "tuningConfig"} {
		for _, name := range referenceNames(o.Get("spec", field)) {
			if getObject(r.New, nodepool.ConfigMapKind, o.Namespace, name) != nil {
				return true
			}
		}
	}

	hc := getObject(r.Base, nodepool.HostedClusterKind, o.Namespace, clusterName(o))
	if hc != nil && getObject(r.New, nodepool.SecretKind, o.Namespace, sshSecretName(hc)) != nil {
		return true
	}
	if r.changesMistakes(o) || suppliesPullSecret(r.New, r.basePools[namespacedName{o.Namespace, o.Name}]) {
		return true
	}

	hashesTrustBundles := nodepool.ContentCounts(o)
	return hashesTrustBundles && slices.ContainsFunc(trustBundleNames(hc), func(name string) bool {
		return getObject(r.New, nodepool.ConfigMapKind, o.Namespace, name) != nil
	})
}

// changesMistakes reports whether the manifests break or repair the pull secret or trust bundle of a pool
// of the base.
func (r *reader) changesMistakes(o *model.Object) bool {
	before := reconcile.Input{Pool: o, Cluster: getObject(r.Base, nodepool.HostedClusterKind, o.Namespace, clusterName(o)), Snapshots: []*model.Snapshot{r.Base}}
	after := before
	after.Snapshots = []*model.Snapshot{r.New, r.Base}
	return !slices.EqualFunc(reconcile.Stops(before), reconcile.Stops(after), func(a, b reconcile.Stop) bool { return a.Message == b.Message })
}

package nodepool

import (
	"cmp"
	"slices"
	"sync"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/health"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/clock"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/hypershift/hosted"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wellknown"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// linker finds the objects that belong to a NodePool. It goes by the annotation that names the pool
// (wellknown.NodePoolAnnotation), never by labels or by splitting names.
type linker struct {
	snapshot *model.Snapshot
	params   Parameters
	// childrenByPool has the annotated objects by kind and then by the pool's "namespace/name".
	childrenByPool                      map[model.GroupKind]map[string][]*model.Object
	machineSetsByOwner, machinesByOwner map[ownerKey][]*model.Object
	// payloadKinds are the kinds named IgnitionPayload, in any API group.
	payloadKinds []model.GroupKind
	formulaCache *sync.Map
	// clustersByNamespace has the HostedClusters by control plane namespace.
	clustersByNamespace map[string][]string
	releases            map[*model.Object]*Releases
	relations           *health.Relations
}

type ownerKey struct{ namespace, name string }

// hasDuplicateKeys reports whether an object's YAML repeats a key. Such an object is ignored, because
// parsers disagree about its content.
func hasDuplicateKeys(o *model.Object) bool { return len(o.Duplicates) > 0 }

func newLinker(s *model.Snapshot, params Parameters) linker {
	l := linker{
		snapshot: s, params: params,
		childrenByPool:     map[model.GroupKind]map[string][]*model.Object{},
		machineSetsByOwner: map[ownerKey][]*model.Object{}, machinesByOwner: map[ownerKey][]*model.Object{},
		clustersByNamespace: map[string][]string{}, formulaCache: new(sync.Map), releases: releasesByCluster(s), relations: new(health.Relations),
		payloadKinds: lists.Filter(s.Kinds(), func(gk model.GroupKind) bool { return gk.Kind == payloadKind }),
	}
	for _, kind := range []model.GroupKind{model.MachineDeploymentKind, model.MachineSetKind, model.MachineKind, SecretKind} {
		l.childrenByPool[kind] = groupByPool(s.List(kind, ""))
	}

	indexByOwner(l.machineSetsByOwner, s.List(model.MachineSetKind, ""), "MachineDeployment")
	indexByOwner(l.machinesByOwner, s.List(model.MachineKind, ""), "MachineSet")
	for _, hc := range s.List(HostedClusterKind, "") {
		ns := hosted.ControlPlaneNamespace(hc.Namespace, hc.Name)
		l.clustersByNamespace[ns] = append(l.clustersByNamespace[ns], hc.Namespace+"/"+hc.Name)
	}
	return l
}

func groupByPool(list []*model.Object) map[string][]*model.Object {
	out := map[string][]*model.Object{}
	for _, o := range list {
		if id, ok := o.Annotation(wellknown.NodePoolAnnotation); ok {
			out[id] = append(out[id], o)
		}
	}
	return out
}

func indexByOwner(into map[ownerKey][]*model.Object, list []*model.Object, ownerKind string) {
	for _, o := range list {
		if name, ok := ownerName(o, ownerKind); ok {
			key := ownerKey{namespace: o.Namespace, name: name}
			into[key] = append(into[key], o)
		}
	}
}

// Pool returns the NodePool o with the objects that belong to it. It does not explain the pool.
func (l *linker) Pool(o *model.Object) *Pool {
	p := &Pool{
		Namespace: o.Namespace, Name: o.Name, Object: o,
		ClusterName: o.Find("spec", "clusterName").Text(),
		Platform:    o.Find("spec", "platform", "type").Text(),
		UpgradeType: cmp.Or(o.Find("spec", "management", "upgradeType").Text(), "Replace"),
		Conditions:  ReadConditions(o.Get("status", "conditions")),
		Params:      l.params, Snapshot: l.snapshot, payloadKinds: l.payloadKinds, formulaCache: l.formulaCache, relations: l.relations,
		timer: clock.New(l.params.Now),
	}
	l.linkCluster(p)
	l.linkNamespace(p)
	l.linkWorkload(p)
	l.linkSecrets(p)
	l.recordWhichKindsAreComplete(p)
	l.setAsideObjectsWithDuplicateKeys(p)
	p.readLastReconcile()
	p.recordIfNoSecretsYet()
	return p
}

func (l *linker) linkCluster(p *Pool) {
	p.HostedCluster, _ = l.snapshot.Get(HostedClusterKind, p.Namespace, p.ClusterName)
	p.releases = l.releases[p.HostedCluster]
	p.ClusterPlatform = p.Platform
	if p.HostedCluster != nil && !hasDuplicateKeys(p.HostedCluster) {
		p.ClusterPlatform = cmp.Or(p.HostedCluster.Find("spec", "platform", "type").Text(), p.Platform)
	}
	p.ManagesMachines = p.Platform != "None" && !l.isUserProvisioned(p)
}

// isUserProvisioned reports whether the pool is on IBM Cloud with machines that the user creates (UPI).
func (l *linker) isUserProvisioned(p *Pool) bool {
	if p.Platform != "IBMCloud" {
		return false
	}
	return slices.ContainsFunc([]*model.Object{p.Object, p.HostedCluster}, func(o *model.Object) bool {
		return o != nil && o.Find("spec", "platform", "ibmcloud", "providerType").Text() == "UPI"
	})
}

// linkNamespace sets the control plane namespace and the HostedControlPlane. If the conventional
// namespace lacks the pool's workload, the namespace of its annotated children is used: some clusters
// override the name, and some dumps obfuscate it.
func (l *linker) linkNamespace(p *Pool) {
	p.ControlPlaneNamespace = hosted.ControlPlaneNamespace(p.Namespace, p.ClusterName)
	inNamespace := func(kind model.GroupKind) bool {
		o, ok := l.snapshot.Get(kind, p.ControlPlaneNamespace, p.Name)
		return ok && mayBelongTo(o, p)
	}
	hasWorkload := inNamespace(model.MachineDeploymentKind) || inNamespace(model.MachineSetKind)
	if found := l.childNamespaces(p); len(found) == 1 && !hasWorkload {
		p.ControlPlaneNamespace = found[0]
	}
	if cp, ok := l.snapshot.Get(hostedControlKind, p.ControlPlaneNamespace, p.ClusterName); ok && !hasDuplicateKeys(cp) {
		p.ControlPlane = cp
		if p.HostedCluster == nil {
			p.ClusterPlatform = cmp.Or(cp.Find("spec", "platform", "type").Text(), p.Platform)
		}
	}

	for _, id := range l.clustersByNamespace[p.ControlPlaneNamespace] {
		if id != p.Namespace+"/"+p.ClusterName {
			p.SharedNamespace = append(p.SharedNamespace, id)
		}
	}
}

func (l *linker) childNamespaces(p *Pool) []string {
	children := slices.Concat(l.childrenByPool[model.MachineDeploymentKind][p.ID()], l.childrenByPool[model.MachineSetKind][p.ID()])
	return lists.SortedUnique(lists.Map(children, func(o *model.Object) string { return o.Namespace }))
}

// mayBelongTo reports whether the object's annotation names the pool or is missing.
func mayBelongTo(o *model.Object, p *Pool) bool {
	id, ok := o.Annotation(wellknown.NodePoolAnnotation)
	return !ok || id == p.ID()
}

package nodepool

import (
	"cmp"
	"slices"
	"sync"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/clock"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/health"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// linker finds what belongs to a pool. Children are found by the back link
// annotation, never by labels or by splitting names.
type linker struct {
	snapshot *model.Snapshot
	params   Parameters
	// owned are children by kind, then by pool id.
	owned map[model.GroupKind]map[string][]*model.Object
	// revisions are MachineSets, machines are Machines, each by namespace and
	// the name of their owner.
	revisions, machines map[[2]string][]*model.Object
	// payloads are the kinds of the architecture without token secrets.
	payloads []model.GroupKind
	formulas *sync.Map
	// clusters are the HostedClusters by control-plane namespace.
	clusters  map[string][]string
	releases  map[*model.Object]*Releases
	relations *health.Relations
}

// unread reports whether an object has keys that stand twice: it is then left
// alone, because readers differ in what it says.
func unread(o *model.Object) bool { return len(o.Duplicates) > 0 }

func newLinker(s *model.Snapshot, params Parameters) linker {
	l := linker{
		snapshot: s, params: params,
		owned:     map[model.GroupKind]map[string][]*model.Object{},
		revisions: map[[2]string][]*model.Object{}, machines: map[[2]string][]*model.Object{},
		clusters: map[string][]string{}, formulas: new(sync.Map), releases: releasesOf(s), relations: new(health.Relations),
		payloads: lists.Filter(s.Kinds(), func(gk model.GroupKind) bool { return gk.Kind == payloadKind }),
	}
	for _, kind := range []model.GroupKind{MachineDeploymentKind, MachineSetKind, machineKind, SecretKind} {
		l.owned[kind] = byPool(s.List(kind, ""))
	}

	index(l.revisions, s.List(MachineSetKind, ""), "MachineDeployment")
	index(l.machines, s.List(machineKind, ""), "MachineSet")
	for _, hc := range s.List(HostedClusterKind, "") {
		ns := ControlPlaneNamespace(hc.Namespace, hc.Name)
		l.clusters[ns] = append(l.clusters[ns], hc.Namespace+"/"+hc.Name)
	}
	return l
}

func byPool(list []*model.Object) map[string][]*model.Object {
	out := map[string][]*model.Object{}
	for _, o := range list {
		if id, ok := o.Annotation(AnnotationNodePool); ok {
			out[id] = append(out[id], o)
		}
	}
	return out
}

func index(into map[[2]string][]*model.Object, list []*model.Object, ownerKind string) {
	for _, o := range list {
		if name, ok := owner(o, ownerKind); ok {
			key := [2]string{o.Namespace, name}
			into[key] = append(into[key], o)
		}
	}
}

// Pool links a NodePool. It does not explain it.
func (l *linker) Pool(o *model.Object) *Pool {
	p := &Pool{
		Namespace: o.Namespace, Name: o.Name, Object: o,
		ClusterName: o.Find("spec", "clusterName").Text(),
		Platform:    o.Find("spec", "platform", "type").Text(),
		UpgradeType: cmp.Or(o.Find("spec", "management", "upgradeType").Text(), "Replace"),
		Conditions:  ReadConditions(o.Get("status", "conditions")),
		Params:      l.params, Snapshot: l.snapshot, payloadKinds: l.payloads, formulas: l.formulas, relations: l.relations,
		timer: clock.New(l.params.Now),
	}
	l.linkCluster(p)
	l.linkNamespace(p)
	l.linkWorkload(p)
	l.linkSecrets(p)
	l.setCompleteness(p)
	l.leaveAlone(p)
	p.readPass()
	return p
}

func (l *linker) linkCluster(p *Pool) {
	p.HostedCluster, _ = l.snapshot.Get(HostedClusterKind, p.Namespace, p.ClusterName)
	p.releases = l.releases[p.HostedCluster]
	p.ClusterPlatform = p.Platform
	if p.HostedCluster != nil && !unread(p.HostedCluster) {
		p.ClusterPlatform = cmp.Or(p.HostedCluster.Find("spec", "platform", "type").Text(), p.Platform)
	}
	p.Automated = p.Platform != "None" && !l.userProvisioned(p)
}

// userProvisioned recognises IBM Cloud clusters whose machines the user makes.
func (l *linker) userProvisioned(p *Pool) bool {
	if p.Platform != "IBMCloud" {
		return false
	}
	return slices.ContainsFunc([]*model.Object{p.Object, p.HostedCluster}, func(o *model.Object) bool {
		return o != nil && o.Find("spec", "platform", "ibmcloud", "providerType").Text() == "UPI"
	})
}

// linkNamespace derives the control-plane namespace. Where nothing of the pool
// is found there, the annotations of its children decide: some clusters
// override the name and some dumps obfuscate it.
func (l *linker) linkNamespace(p *Pool) {
	p.ControlPlaneNamespace = ControlPlaneNamespace(p.Namespace, p.ClusterName)
	inNamespace := func(kind model.GroupKind) bool {
		o, ok := l.snapshot.Get(kind, p.ControlPlaneNamespace, p.Name)
		return ok && ours(o, p)
	}
	hasWorkload := inNamespace(MachineDeploymentKind) || inNamespace(MachineSetKind)
	if found := l.childNamespaces(p); len(found) == 1 && !hasWorkload {
		p.ControlPlaneNamespace = found[0]
	}
	if cp, ok := l.snapshot.Get(hostedControlKind, p.ControlPlaneNamespace, p.ClusterName); ok && !unread(cp) {
		p.ControlPlane = cp
		if p.HostedCluster == nil {
			p.ClusterPlatform = cmp.Or(cp.Find("spec", "platform", "type").Text(), p.Platform)
		}
	}

	for _, id := range l.clusters[p.ControlPlaneNamespace] {
		if id != p.Namespace+"/"+p.ClusterName {
			p.SharedNamespace = append(p.SharedNamespace, id)
		}
	}
}

func (l *linker) childNamespaces(p *Pool) []string {
	children := slices.Concat(l.owned[MachineDeploymentKind][p.ID()], l.owned[MachineSetKind][p.ID()])
	return lists.Set(lists.Map(children, func(o *model.Object) string { return o.Namespace }))
}

// ours reports whether an object may belong to the pool: its annotation names
// the pool or is missing.
func ours(o *model.Object, p *Pool) bool {
	id, ok := o.Annotation(AnnotationNodePool)
	return !ok || id == p.ID()
}

package pools

import (
	"sync"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/health"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/clock"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/poolspec"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wellknown"
)

// indexedInput indexes a snapshot, to find the objects that belong to each pool.
type indexedInput struct {
	Input
	childrenByOwner      map[childrenKey][]*model.Object
	clusters             model.Clusters
	deploymentsByCluster map[model.Reference][]*model.Object
	relations            health.Relations
	// healthReports caches the results of healthOfAwaitedPool, as functions by object.
	healthReports sync.Map
}

// childrenKey identifies an owner's children of one kind.
type childrenKey struct{ childKind, namespace, ownerKind, ownerName string }

func indexInput(in Input) *indexedInput {
	index := &indexedInput{Input: in, childrenByOwner: map[childrenKey][]*model.Object{}, clusters: model.FindClusters(in.Snapshot), deploymentsByCluster: map[model.Reference][]*model.Object{}}
	for _, gk := range []model.GroupKind{model.MachineSetKind, model.MachineKind} {
		for _, o := range in.List(gk, "") {
			kind, name := ownerOf(o)
			if deployment, ok := o.Label(wellknown.MachineDeploymentNameLabel); ok && kind == model.MachineSetKind.Kind {
				// A Machine shows its blocker even when its MachineSet is not in the input.
				if _, found := in.Get(model.MachineSetKind, o.Namespace, name); !found {
					kind = model.MachineDeploymentKind.Kind
					name = deployment
				}
			}

			key := childrenKey{gk.Kind, o.Namespace, kind, name}
			index.childrenByOwner[key] = append(index.childrenByOwner[key], o)
		}
	}

	for _, o := range in.List(model.MachineDeploymentKind, "") {
		key := model.Reference{GroupKind: model.ClusterKind, Namespace: o.Namespace, Name: index.clusters.Of(o)}
		index.deploymentsByCluster[key] = append(index.deploymentsByCluster[key], o)
	}
	return index
}

// ownerLabels name the owner if a dump lacks the owner references.
var ownerLabels = []struct{ label, kind string }{
	{wellknown.MachineSetNameLabel, "MachineSet"},
	{wellknown.MachineDeploymentNameLabel, "MachineDeployment"},
	{wellknown.MachinePoolNameLabel, "MachinePool"},
	{"cluster.x-k8s.io/control-plane-name", model.KubeadmControlPlaneKind.Kind},
}

func ownerOf(o *model.Object) (kind, name string) {
	refs := o.Get("metadata", "ownerReferences").Items()
	for _, ref := range refs {
		if poolspec.IsTrue(ref.Get("controller")) || len(refs) == 1 {
			return ref.Get("kind").Text(), ref.Get("name").Text()
		}
	}

	for _, l := range ownerLabels {
		if name, ok := o.Label(l.label); ok && l.kind != o.Kind {
			return l.kind, name
		}
	}
	return "", ""
}

// isControlPlaneKind excludes HyperShift's control planes, which are reported with their NodePools.
func (index *indexedInput) isControlPlaneKind(gk model.GroupKind) bool {
	if gk.Group == wellknown.HyperShiftGroup || gk.Kind == "" {
		return false
	}
	hasControlPlaneName := gk.Group == wellknown.ControlPlaneGroup && kinds.NamedLikeControlPlane(gk.Kind)
	return hasControlPlaneName || index.clusters.Controls(gk)
}

func (index *indexedInput) children(child model.GroupKind, o *model.Object) []*model.Object {
	return index.childrenByOwner[childrenKey{child.Kind, o.Namespace, o.Kind, o.Name}]
}

func (index *indexedInput) newPool(o *model.Object) *Pool {
	p := &Pool{Object: o, timer: clock.New(index.Now), input: index}
	p.Kind = o.Kind
	p.Namespace = o.Namespace
	p.Name = o.Name
	p.Context = o.Origin.Context
	p.Cluster = index.clusters.Of(o)
	p.Entry, _ = o.Label(p.workerList().NameLabel) // its name in the Cluster's topology
	p.cluster, _ = index.Get(model.ClusterKind, o.Namespace, p.Cluster)
	p.machineSets = index.children(model.MachineSetKind, o)
	p.machines = index.children(model.MachineKind, o)
	for _, set := range p.machineSets {
		p.machines = append(p.machines, index.children(model.MachineKind, set)...)
	}
	return p
}

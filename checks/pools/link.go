package pools

import (
	"cmp"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/clock"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/health"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/poolspec"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wellknown"
)

// Pool is a control plane, MachineDeployment or MachinePool with the objects that belong to it.
type Pool struct {
	Explanation
	model.Result
	Object *model.Object

	timer clock.Timer
	fleet *fleet
	// cluster is nil if the input lacks the pool's Cluster.
	cluster               *model.Object
	machineSets, machines []*model.Object
	comparison
	health *health.Report
}

// Now returns the evaluation time. Rules should prefer Timer, because a watch must repeat a rule that
// calls Now every 30 seconds.
func (p *Pool) Now() time.Time { return p.timer.Now() }

// Timer returns a timer that compares the evaluation time with deadlines, and records the next deadline
// for a watch.
func (p *Pool) Timer() clock.Timer { return p.timer }

// Input is the snapshot in which Find looks for pools, with its options.
type Input struct {
	*model.Snapshot
	// Now is the time at which ages and deadlines are evaluated.
	Now time.Time
	// Clock adjusts the time limits of the pools' health.
	Clock health.Clock
	// Controllers is the release of the running Cluster API controllers. If it is empty, it is
	// detected.
	Controllers string
	// Claimed reports whether an object is explained as part of something else, such as a NodePool.
	Claimed func(*model.Object) bool
}

// Find returns the pools of a snapshot, sorted by namespace, cluster, kind and name. They are not
// explained yet, so that callers can select some and explain them concurrently.
func Find(in Input) []*Pool {
	f := newFleet(in)
	// MachineDeployments of NodePools are skipped, unless the NodePools could not be read.
	nodePoolsUnreadable := slices.ContainsFunc(in.Problems(), func(p model.Problem) bool { return p.Kind == nodepool.NodePoolKind })
	var out []*Pool
	for _, gk := range in.Kinds() {
		isWorker := gk == MachineDeploymentKind || gk == MachinePoolKind
		if !isWorker && !f.isControlPlaneKind(gk) {
			continue
		}

		for _, o := range in.List(gk, "") {
			if _, hosted := nodepool.Owner(o); hosted && !nodePoolsUnreadable {
				continue
			}
			if !in.Claimed(o) {
				out = append(out, f.newPool(o))
			}
		}
	}

	slices.SortFunc(out, func(a, b *Pool) int { return a.Compare(b) })
	return out
}

// Compare orders pools for reports. Within a Cluster, the control plane comes before the workers.
func (p *Pool) Compare(other *Pool) int {
	rank := func(p *Pool) int { return slices.Index([]string{"MachineDeployment", "MachinePool"}, p.Kind) }
	return cmp.Or(cmp.Compare(p.Namespace, other.Namespace), cmp.Compare(p.Cluster, other.Cluster), cmp.Compare(rank(p), rank(other)),
		cmp.Compare(p.Name, other.Name), cmp.Compare(p.Context, other.Context), cmp.Compare(p.Kind, other.Kind))
}

// fleet indexes a snapshot, to find the objects that belong to each pool.
type fleet struct {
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

func newFleet(in Input) *fleet {
	f := &fleet{Input: in, childrenByOwner: map[childrenKey][]*model.Object{}, clusters: model.FindClusters(in.Snapshot), deploymentsByCluster: map[model.Reference][]*model.Object{}}
	for _, gk := range []model.GroupKind{machineSetKind, machineKind} {
		for _, o := range in.List(gk, "") {
			kind, name := ownerOf(o)
			if deployment, ok := o.Label(wellknown.MachineDeploymentNameLabel); ok && kind == machineSetKind.Kind {
				// A Machine shows its blocker even when its MachineSet is not in the input.
				if _, found := in.Get(machineSetKind, o.Namespace, name); !found {
					kind = MachineDeploymentKind.Kind
					name = deployment
				}
			}

			key := childrenKey{gk.Kind, o.Namespace, kind, name}
			f.childrenByOwner[key] = append(f.childrenByOwner[key], o)
		}
	}

	for _, o := range in.List(MachineDeploymentKind, "") {
		key := model.Reference{GroupKind: ClusterKind, Namespace: o.Namespace, Name: f.clusters.Of(o)}
		f.deploymentsByCluster[key] = append(f.deploymentsByCluster[key], o)
	}
	return f
}

// ownerLabels name the owner if a dump lacks the owner references.
var ownerLabels = []struct{ label, kind string }{
	{wellknown.MachineSetNameLabel, "MachineSet"},
	{wellknown.MachineDeploymentNameLabel, "MachineDeployment"},
	{wellknown.MachinePoolNameLabel, "MachinePool"},
	{"cluster.x-k8s.io/control-plane-name", KubeadmPlaneKind.Kind},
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
func (f *fleet) isControlPlaneKind(gk model.GroupKind) bool {
	if gk.Group == wellknown.HyperShiftGroup || gk.Kind == "" {
		return false
	}
	hasControlPlaneName := gk.Group == wellknown.ControlPlaneGroup && strings.HasSuffix(gk.Kind, "ControlPlane")
	return hasControlPlaneName || f.clusters.Controls(gk)
}

func (f *fleet) children(child model.GroupKind, o *model.Object) []*model.Object {
	return f.childrenByOwner[childrenKey{child.Kind, o.Namespace, o.Kind, o.Name}]
}

func (f *fleet) newPool(o *model.Object) *Pool {
	p := &Pool{Object: o, timer: clock.New(f.Now), fleet: f}
	p.Kind = o.Kind
	p.Namespace = o.Namespace
	p.Name = o.Name
	p.Context = o.Origin.Context
	p.Cluster = f.clusters.Of(o)
	p.Entry, _ = o.Label(entryLabels[o.GroupKind()]) // its name in the Cluster's topology
	p.cluster, _ = f.Get(ClusterKind, o.Namespace, p.Cluster)
	p.machineSets = f.children(machineSetKind, o)
	p.machines = f.children(machineKind, o)
	for _, set := range p.machineSets {
		p.machines = append(p.machines, f.children(machineKind, set)...)
	}
	return p
}

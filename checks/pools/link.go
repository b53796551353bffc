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
)

// Pool is a control plane, MachineDeployment or MachinePool with what belongs to
// it.
type Pool struct {
	Explanation
	model.Result
	Object *model.Object

	now   clock.Timer
	fleet *fleet
	// owner is the Cluster, nil when the input does not hold it.
	owner *model.Object
	// sets are the MachineSets, machines the Machines that belong to the pool.
	sets, machines []*model.Object
	facts
	health *health.Report
}

// Now is the time that the pool is judged at. Rules ask Timer, or a watch repeats them every 30 seconds.
func (p *Pool) Now() time.Time { return p.now.Now() }

// Timer compares the time with dates and limits, and records the next one.
func (p *Pool) Timer() clock.Timer { return p.now }

// Input is what pools are looked for in.
type Input struct {
	*model.Snapshot
	// Now is the time that ages and dates are judged at.
	Now time.Time
	// Clock adjusts the time limits of the pools' health.
	Clock health.Clock
	// Controllers is the release of the controllers that run, "" to look for it.
	Controllers string
	// Claimed tells objects that are explained as part of something else.
	Claimed func(*model.Object) bool
}

// Find links the pools of a snapshot, sorted by namespace, cluster, kind and name.
// They are not explained yet: callers can select and spread the work.
func Find(in Input) []*Pool {
	f := newFleet(in)
	// Whoever may not read NodePools still sees their workloads.
	ownersHidden := slices.ContainsFunc(in.Problems(), func(p model.Problem) bool { return p.Kind == nodepool.NodePoolKind })
	var out []*Pool
	for _, gk := range in.Kinds() {
		isWorker := gk == MachineDeploymentKind || gk == MachinePoolKind
		if !isWorker && !f.isPlane(gk) {
			continue
		}

		for _, o := range in.List(gk, "") {
			if _, hosted := nodepool.Owner(o); hosted && !ownersHidden {
				continue
			}
			if !in.Claimed(o) {
				out = append(out, f.pool(o))
			}
		}
	}

	slices.SortFunc(out, func(a, b *Pool) int { return a.Compare(b) })
	return out
}

// Compare is the order of reports: control planes come before workers.
func (p *Pool) Compare(other *Pool) int {
	rank := func(p *Pool) int { return slices.Index([]string{"MachineDeployment", "MachinePool"}, p.Kind) }
	return cmp.Or(cmp.Compare(p.Namespace, other.Namespace), cmp.Compare(p.Cluster, other.Cluster), cmp.Compare(rank(p), rank(other)),
		cmp.Compare(p.Name, other.Name), cmp.Compare(p.Context, other.Context), cmp.Compare(p.Kind, other.Kind))
}

// fleet finds what belongs together.
type fleet struct {
	Input
	// owned are MachineSets and Machines by their owner.
	owned    map[owned][]*model.Object
	clusters model.Clusters
	// members are the pools' objects by Cluster.
	members   map[model.Reference][]*model.Object
	relations health.Relations
	// awaited holds the results of reportOf, as functions by object.
	awaited sync.Map
}

// owned names the children of a kind that an owner has.
type owned struct{ child, namespace, kind, name string }

func newFleet(in Input) *fleet {
	f := &fleet{Input: in, owned: map[owned][]*model.Object{}, clusters: model.FindClusters(in.Snapshot), members: map[model.Reference][]*model.Object{}}
	for _, gk := range []model.GroupKind{machineSetKind, machineKind} {
		for _, o := range in.List(gk, "") {
			kind, name := ownerOf(o)
			if deployment, ok := o.Label(deploymentLabel); ok && kind == machineSetKind.Kind {
				// A Machine shows its blocker even when its MachineSet is not in the input.
				if _, found := in.Get(machineSetKind, o.Namespace, name); !found {
					kind = MachineDeploymentKind.Kind
					name = deployment
				}
			}

			key := owned{gk.Kind, o.Namespace, kind, name}
			f.owned[key] = append(f.owned[key], o)
		}
	}

	for _, o := range in.List(MachineDeploymentKind, "") {
		key := model.Reference{GroupKind: ClusterKind, Namespace: o.Namespace, Name: f.clusters.Of(o)}
		f.members[key] = append(f.members[key], o)
	}
	return f
}

// ownerLabels name the owner where a dump has lost the references.
var ownerLabels = []struct{ label, kind string }{
	{"cluster.x-k8s.io/set-name", "MachineSet"},
	{deploymentLabel, "MachineDeployment"},
	{"cluster.x-k8s.io/pool-name", "MachinePool"},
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

// isPlane reports whether objects of the kind are control planes. Those of
// HyperShift are told with their NodePools.
func (f *fleet) isPlane(gk model.GroupKind) bool {
	if gk.Group == hyperShiftGroup || gk.Kind == "" {
		return false
	}
	namedAsPlane := gk.Group == controlPlaneGroup && strings.HasSuffix(gk.Kind, "ControlPlane")
	return namedAsPlane || f.clusters.Controls(gk)
}

func (f *fleet) children(child model.GroupKind, o *model.Object) []*model.Object {
	return f.owned[owned{child.Kind, o.Namespace, o.Kind, o.Name}]
}

func (f *fleet) pool(o *model.Object) *Pool {
	p := &Pool{Object: o, now: clock.New(f.Now), fleet: f}
	p.Kind = o.Kind
	p.Namespace = o.Namespace
	p.Name = o.Name
	p.Context = o.Origin.Context
	p.Cluster = f.clusters.Of(o)
	p.Entry, _ = o.Label(entryLabels[o.GroupKind()])
	p.owner, _ = f.Get(ClusterKind, o.Namespace, p.Cluster)
	p.sets = f.children(machineSetKind, o)
	p.machines = f.children(machineKind, o)
	for _, set := range p.sets {
		p.machines = append(p.machines, f.children(machineKind, set)...)
	}
	return p
}

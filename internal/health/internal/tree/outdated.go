package tree

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kubelet"
)

// onlySeemsOutdated reports whether Cluster API calls a Machine, or the machines of a pool or MachineSet,
// outdated although no rollout would change that.
func (in *Input) onlySeemsOutdated(o *model.Object) bool {
	objections := in.objectionsTo(o)
	// HyperShift gives Machines the version of OpenShift, which no kubelet has. The NodePool itself tells
	// whether some of them are also outdated for another reason.
	if in.Pool.Kind == "NodePool" {
		return objections.ConcernKubelet()
	}
	return objections.OnlySpelling()
}

func (in *Input) objectionsTo(o *model.Object) kubelet.Objections {
	if o.Kind == "Machine" {
		return kubelet.ObjectionsToMachine(o)
	}

	var machines []*model.Object
	if o == in.ClusterAPIPool {
		machines = in.Machines
	} else if i := slices.IndexFunc(in.Sets, func(set InputSet) bool { return set.Object == o }); i >= 0 {
		machines = in.Sets[i].Machines
	}
	return kubelet.ObjectionsToPool(o, machines)
}

// rolloutIsInDoubt reports whether nothing but an unrecognized message says that the pool is rolling out.
func (t *Tree) rolloutIsInDoubt() bool {
	pool := t.ClusterAPIPool
	if pool == nil || pool.Kind != "MachineDeployment" && pool.Kind != "KubeadmControlPlane" {
		return false // Other controllers do not compare kubelets, and have words of their own.
	}
	hasOldMachines := func(set Set) bool { return !set.UpToDate && !set.isEmpty() }
	if t.HasKnownChange || KnownUnequal(t.Counts.Desired, t.Counts.Total) || t.HasDeletingMachines() || slices.ContainsFunc(t.Sets, hasOldMachines) {
		return false
	}
	return slices.ContainsFunc(pool.abnormal, kubelet.IsOutdatedSummary) && t.in.objectionsTo(pool.Object).MayBeOnlySpelling()
}

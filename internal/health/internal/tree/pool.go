package tree

import (
	"slices"
	"strings"
	"time"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/poolspec"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/provider"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wellknown"
)

// IsNodePool reports whether the pool is a HyperShift NodePool.
func (t *Tree) IsNodePool() bool { return t.Pool.Kind == "NodePool" }

// IsCluster reports whether a Cluster or HostedCluster without pools is assessed in place of a pool.
func (t *Tree) IsCluster() bool { return t.Pool.Kind == "Cluster" || t.isHostedCluster() }

func (t *Tree) isHostedCluster() bool { return t.Pool.Kind == "HostedCluster" }

// IsControlPlane reports whether the pool is a control plane, with or without Machines.
func (t *Tree) IsControlPlane() bool {
	return t.Manager == ManagedByControlPlane || t.IsHostedControlPlane()
}

// IsHostedControlPlane reports whether the pool is a control plane without Machines.
func (t *Tree) IsHostedControlPlane() bool { return t.Manager == NoMachines && !t.IsNodePool() }

// IsMachinePool reports whether the pool's instances are a provider's scaling group.
func (t *Tree) IsMachinePool() bool { return t.Manager == ManagedByProvider }

// IsRollingOut reports whether outdated machines are being replaced or updated, or are about to be.
func (t *Tree) IsRollingOut() bool { return t.Work == Rollout }

// IsOutdated reports whether a rollout has yet to replace or update a Machine.
func (t *Tree) IsOutdated(m *Object) bool { return t.IsRollingOut() && !m.UpToDate }

func (t *Tree) isUpdatingInPlace() bool {
	isUpdating := func(m *Object) bool { return m.Condition("Updating").True() }
	return t.Strategy == InPlace && t.IsRollingOut() || slices.ContainsFunc(t.Machines, isUpdating)
}

// ProviderReplacesInstances reports whether a provider, not Cluster API, replaces the pool's instances.
func (t *Tree) ProviderReplacesInstances() bool {
	return t.Manager == ManagedByProvider || t.Manager == NoMachines
}

// Deleting reports whether the pool or its parent is being deleted.
func (t *Tree) Deleting() bool {
	if t.ParentCluster != nil && t.ParentCluster.Deleting {
		return true
	}
	return t.Pool.Deleting
}

// HasStatus reports whether the pool is deleting, or any of its objects has a status.
func (t *Tree) HasStatus() bool {
	if t.Deleting() {
		return true
	}
	return slices.ContainsFunc(t.PoolLevelObjects, (*Object).HasStatus) || slices.ContainsFunc(t.Machines, (*Object).HasStatus)
}

// HasDeletingMachines reports whether any Machine is being deleted.
func (t *Tree) HasDeletingMachines() bool {
	return slices.ContainsFunc(t.Machines, func(m *Object) bool { return m.Deleting })
}

// HasAvailableMachines reports whether the pool counts at least one machine as available.
func (t *Tree) HasAvailableMachines() bool { return KnownGreater(t.Counts.Available, new(0)) }

// wantsNoMachines reports whether the pool is meant to be empty. A hosted control plane never has Machines,
// so it counts only if its spec.replicas is 0.
func (t *Tree) wantsNoMachines() bool {
	if t.Manager != NoMachines {
		return t.Counts.Desired != nil && *t.Counts.Desired == 0
	}
	if t.IsNodePool() {
		return true // the user provides its machines
	}

	replicas, hasReplicas := poolspec.SizeOf(t.Pool.Object).Replicas.Int()
	return hasReplicas && replicas == 0
}

// MachineSpec is the part of the pool's spec that its Machines get.
func (t *Tree) MachineSpec() model.Value {
	spec := t.Pool.Find("spec")
	for _, path := range [][]string{{"template", "spec"}, {"machineTemplate", "spec"}, {"machineTemplate"}} {
		if v := spec.Find(path...); v.Exists() {
			return v
		}
	}
	return spec
}

// MinReady is how long a machine must be ready before the pool counts it.
func (t *Tree) MinReady() time.Duration {
	inMachineSpec, _ := t.MachineSpec().Find("minReadySeconds").Int()
	inPoolSpec, _ := t.Pool.Find("spec", "minReadySeconds").Int()
	return time.Duration(max(inMachineSpec, inPoolSpec)) * time.Second
}

// IsBareMetal reports whether the pool's instances are physical hosts.
func (t *Tree) IsBareMetal() bool {
	if t.Pool.Find("spec", "platform", "type").Text() == "Agent" {
		return true
	}
	if provider.BareMetal(t.MachineSpec().Find("infrastructureRef", "kind").Text()) {
		return true
	}
	return len(t.Machines) > 0 && provider.BareMetal(t.Machines[0].Find("spec", "infrastructureRef", "kind").Text())
}

// InstanceReference names the provider's object that makes the instances of a Machine or of the
// pool. It is zero if nothing shows which provider that is.
func (t *Tree) InstanceReference(o *Object) model.Reference {
	if o.IsMachine() {
		return parseReference(o, o.Find("spec", "infrastructureRef"))
	}
	if !t.IsNodePool() {
		return parseReference(t.Pool, t.MachineSpec().Find("infrastructureRef"))
	}

	// A NodePool's provider runs in the hosted control plane's namespace, by default NAMESPACE-CLUSTER.
	namespace := t.Pool.Namespace + "-" + strings.ReplaceAll(t.Pool.Find("spec", "clusterName").Text(), ".", "-")
	if t.ClusterAPIPool != nil {
		namespace = t.ClusterAPIPool.Namespace
	}
	kind := model.GroupKind{Group: wellknown.InfrastructureGroup, Kind: t.Pool.Find("spec", "platform", "type").Text() + "Machine"}
	return model.Reference{GroupKind: kind, Namespace: namespace}
}

// BootstrapReference names the bootstrap config of a Machine. It is zero without one.
func (o *Object) BootstrapReference() model.Reference {
	return parseReference(o, o.Find("spec", "bootstrap", "configRef"))
}

// NewestSet is the MachineSet that was created last. The pool must have one.
func (t *Tree) NewestSet() Set {
	return slices.MaxFunc(t.Sets, func(a, b Set) int { return a.CreatedAt.Compare(b.CreatedAt) })
}

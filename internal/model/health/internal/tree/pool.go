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

// IsControlPlane reports whether the pool is a control plane, with or without Machines.
func (t *Tree) IsControlPlane() bool { return t.Manager == ControlPlane || t.IsHostedControlPlane() }

// IsHostedControlPlane reports whether the pool is a control plane without Machines.
func (t *Tree) IsHostedControlPlane() bool { return t.Manager == NoMachines && !t.IsNodePool() }

// ProviderManaged reports whether a provider, not Cluster API, replaces the pool's instances.
func (t *Tree) ProviderManaged() bool { return t.Manager == Provider || t.Manager == NoMachines }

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

func (t *Tree) wantsNoMachines() bool {
	if t.Manager != NoMachines {
		return t.Counts.Desired != nil && *t.Counts.Desired == 0
	}
	if t.IsNodePool() {
		return true // it has no machines to manage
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

// ReadinessCondition returns the pool's Available or Ready condition, or zero.
func (t *Tree) ReadinessCondition() Condition {
	if c := t.Pool.Condition("Available", "Ready"); c.Type != "" {
		return c
	}
	return t.ClusterAPIPool.Condition("Available", "Ready")
}

// Availability says whether the wanted machines are available.
type Availability int

// The availabilities.
const (
	NotReported Availability = iota
	Available
	Unavailable
)

// availability uses the most exact source that the pool has: counters, conditions, then status fields.
func (t *Tree) availability() Availability {
	if t.Counts.Desired != nil && t.Counts.Available != nil {
		return availableIf(*t.Counts.Available >= *t.Counts.Desired)
	}
	if t.WantsNoMachines {
		return Available
	}

	// Until it is provisioned, a MachinePool has no counters, and its Ready is True.
	status := t.Pool.Find("status")
	if provisioned, known := poolspec.Bool(status.Find("initialization", "infrastructureProvisioned")); known && !provisioned {
		return Unavailable
	}

	if c := t.ReadinessCondition(); c.Type != "" {
		return availableIf(c.True())
	}
	if ready, known := poolspec.Bool(status.Find("ready")); known {
		return availableIf(ready)
	}
	if t.Converged {
		return Available
	}

	unavailable, _ := status.Find("unavailableReplicas").Int()
	if unavailable > 0 || t.controlPlaneIsUninitialized() {
		return Unavailable
	}
	return NotReported
}

func availableIf(ok bool) Availability {
	if ok {
		return Available
	}
	return Unavailable
}

// NeverAvailable reports whether the pool has been unavailable since its creation.
func (t *Tree) NeverAvailable() bool {
	if t.controlPlaneIsUninitialized() {
		return true
	}
	if c := t.ReadinessCondition(); c.Type != "" {
		return c.Open() && t.Pool.unchangedSinceCreation(c)
	}
	return slices.ContainsFunc(t.Pool.abnormal, t.Pool.unchangedSinceCreation)
}

func (t *Tree) controlPlaneIsUninitialized() bool {
	initialized, known := t.controlPlaneInitialized()
	return known && !initialized
}

// controlPlaneInitialized reads the control plane contract's field, in either API version. Providers
// omit it while it is false, or reset it during an update, so the Cluster's condition counts too.
func (t *Tree) controlPlaneInitialized() (initialized, known bool) {
	var clusterCondition Condition
	if t.IsControlPlane() {
		clusterCondition = t.Cluster.Condition("ControlPlaneInitialized")
	}

	status := t.Pool.Find("status")
	for _, field := range []model.Value{status.Find("initialization", "controlPlaneInitialized"), status.Find("initialized")} {
		if value, isSet := poolspec.Bool(field); isSet {
			return value || clusterCondition.True(), true
		}
	}
	return false, clusterCondition.False()
}

package tree

import (
	"cmp"
	"slices"
	"sync"
	"time"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/conditions"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/poolspec"
)

// Condition is one entry of status.conditions.
type Condition = conditions.Condition

// Object is a Kubernetes object with its status parsed and its references resolved.
// Times are zero when they are not recorded.
type Object struct {
	*model.Object

	Created  time.Time
	Deleted  time.Time
	Deleting bool
	// Watched is when a caller that watches last saw the object advance.
	Watched time.Time
	// Current is true for a Machine or MachineSet that matches the pool's spec.
	Current bool
	// Warnings are its Warning Events.
	Warnings []Event

	// BootstrapConfig and Infrastructure are the parts of a MachinePool, or of a Machine that is not settled.
	BootstrapConfig *Object
	Infrastructure  *Object
	// Node is that of a Machine. Until the Machine names one, it is the Node that has its address.
	Node *Object
	// Children are what a provider's object names or owns. provider/links.yaml lists the links.
	Children []*Object
	// AddressPool is the pool that an IPAddressClaim still waits for.
	AddressPool *Object

	conditions conditions.List
	abnormal   conditions.List
	missing    []model.Reference
	expanded   bool
	edited     time.Time
	readEdited sync.Once
}

// Conditions lists all conditions of an object, which may be nil.
func (o *Object) Conditions() conditions.List {
	if o == nil {
		return nil
	}
	return o.conditions
}

// Abnormal lists the conditions that differ from those of a healthy object at rest. The object may be nil.
func (o *Object) Abnormal() conditions.List {
	if o == nil {
		return nil
	}
	return o.abnormal
}

// Condition finds the first of some types. It is zero when the object has none, or is nil.
func (o *Object) Condition(types ...string) Condition { return o.Conditions().Get(types...) }

// MostSpecific is a condition of the object or, if that says nothing, its form in the other API version.
func (o *Object) MostSpecific(c Condition) Condition {
	if other := o.abnormal.Get(c.Type); saysMore(other, c) {
		return other
	}
	return c
}

// saysMore reports whether a condition has a reason where its form in the other API version has no words at all.
func saysMore(c, other Condition) bool {
	if c.Generic() {
		return false
	}
	return other.Generic() && other.Words() == ""
}

// Subject is "Kind/name".
func (o *Object) Subject() string { return o.Kind + "/" + o.Name }

// HasStatus reports whether a controller has written a status.
func (o *Object) HasStatus() bool { return conditions.HasStatus(o.Object) }

// Pause is the annotation that stops the object's controller. It is absent if there is none.
func (o *Object) Pause() model.Value { return poolspec.PauseAnnotation(o.Value) }

// Generation is that of the spec.
func (o *Object) Generation() int {
	generation, _ := o.Find("metadata", "generation").Int()
	return generation
}

// ObservedGeneration is the last that the controller has seen, 0 when not recorded.
func (o *Object) ObservedGeneration() int {
	_, observed := conditions.Generations(o.Object, o.conditions)
	return observed
}

// Edited is when the spec was last written, also by an autoscaler.
func (o *Object) Edited() time.Time {
	// Reading managedFields is slow, and few healthy pools need it.
	o.readEdited.Do(func() {
		o.edited = Latest(conditions.Edited(o.Object, "spec"), conditions.Written(o.Object, "scale"))
	})
	return o.edited
}

// HostState is where a physical host is in its provisioning, "" for other objects.
func HostState(o *model.Object) string {
	return cmp.Or(o.Find("status", "provisioning", "state").Text(), o.Find("spec", "status", "provisioningState").Text())
}

// Subtree is an object, which may be nil, with its children at any depth.
func (o *Object) Subtree() []*Object {
	all := Present(o)
	for i := 0; i < len(all); i++ {
		for _, child := range all[i].Children {
			if !slices.Contains(all, child) {
				all = append(all, child)
			}
		}
	}
	return all
}

// WithParts is a Machine or MachinePool with everything behind it.
func (o *Object) WithParts() []*Object {
	return slices.Concat([]*Object{o}, o.BootstrapConfig.Subtree(), o.Infrastructure.Subtree())
}

// IsMachine reports whether the object is a Machine of Cluster API.
func (o *Object) IsMachine() bool { return o.Kind == "Machine" }

// Phase is that of a Machine.
func (o *Object) Phase() string { return o.Find("status", "phase").Text() }

// HasNode reports whether a Machine names its Node.
func (o *Object) HasNode() bool { return o.Find("status", "nodeRef", "name").Exists() }

// Joined reports whether a Machine has had a Node. Some dumps show that only in the phase.
func (o *Object) Joined() bool { return o.HasNode() || o.Phase() == "Running" }

// LacksInstance reports whether a Machine's instance is known not to be provisioned, whatever its
// conditions say. Metal3 reports Ready while its host is still being imaged.
func (o *Object) LacksInstance() bool {
	if o.Find("spec", "providerID").Text() != "" {
		return false
	}

	// A dump may have been stripped of the provider ID, so its absence alone proves nothing.
	phase := o.Phase()
	if phase == "Pending" || phase == "Provisioning" {
		return true
	}
	return o.Infrastructure != nil && o.Infrastructure.DeniesResult()
}

// DeniesResult reports whether a provider's object says in a field that it is not provisioned.
func (o *Object) DeniesResult() bool {
	status := o.Find("status")
	return poolspec.IsFalse(status.Find("ready")) || poolspec.IsFalse(status.Find("initialization", "provisioned"))
}

// NeverHealthy reports whether a Machine has no Node, or one that has been unhealthy from the start.
func (o *Object) NeverHealthy() bool {
	if !o.Joined() {
		return true
	}
	node := o.Condition("NodeHealthy")
	return node.Open() && o.startedWith(node)
}

// settled reports whether a Machine has its bootstrap data, instance and Node, and stays.
func (o *Object) settled() bool {
	if o.Deleting || !o.HasNode() {
		return false
	}
	if _, failed := conditions.Failure(o.Object); failed {
		return false
	}
	return o.abnormal.Get("BootstrapConfigReady", "BootstrapReady", "InfrastructureReady", "NodeHealthy").Type == ""
}

// newFor is how long after its creation an object may still get its first conditions.
const newFor = 10 * time.Minute

// startedWith reports whether a condition has been as it is since the object was new.
func (o *Object) startedWith(c Condition) bool {
	return !c.Changed.IsZero() && c.Changed.Sub(o.Created) < newFor
}

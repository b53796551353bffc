package tree

import (
	"cmp"
	"slices"
	"sync"
	"time"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/conditions"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/poolspec"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/timestamps"
)

// Condition is one entry of status.conditions.
type Condition = conditions.Condition

// Object is a Kubernetes object with its status parsed and its references resolved.
// Times are zero when they are not recorded.
type Object struct {
	*model.Object

	CreatedAt time.Time
	DeletedAt time.Time
	Deleting  bool
	// WatchSawProgressAt is when a watching command last saw the object make progress.
	WatchSawProgressAt time.Time
	// UpToDate is true for a Machine or MachineSet that matches the pool's spec.
	UpToDate bool
	// Warnings are its Warning Events.
	Warnings []Event

	// BootstrapConfig and Infrastructure are set for a MachinePool, and for a Machine that is not provisioned.
	BootstrapConfig *Object
	Infrastructure  *Object
	// Node is a Machine's Node. Until the Machine names one, it is matched by address.
	Node *Object
	// Children are what a provider's object names or owns. provider/links.yaml lists the links.
	Children []*Object
	// AddressPool is the pool that an IPAddressClaim still waits for.
	AddressPool *Object
	// MissingChildren are the objects that it names, such as its physical host, but that the input lacks.
	MissingChildren []model.Reference

	conditions conditions.List
	abnormal   conditions.List
	// unresolved are its references to objects that the input lacks.
	unresolved    []model.Reference
	childrenAdded bool
	// needsNoNode is true for a provisioned Machine that runs no kubelet.
	needsNoNode bool
	editedAt    time.Time
	editedOnce  sync.Once
}

// Conditions lists all conditions of an object, which may be nil.
func (o *Object) Conditions() conditions.List {
	if o == nil {
		return nil
	}
	return o.conditions
}

// AbnormalConditions returns those that a healthy, idle object would not have. o may be nil.
func (o *Object) AbnormalConditions() conditions.List {
	if o == nil {
		return nil
	}
	return o.abnormal
}

// Condition returns the first of the types that the object has, or zero. o may be nil.
func (o *Object) Condition(types ...string) Condition { return o.Conditions().Get(types...) }

// MostSpecific returns c, or its counterpart in the other API version if only that has a reason.
func (o *Object) MostSpecific(c Condition) Condition {
	if other := o.abnormal.Get(c.Type); isMoreSpecific(other, c) {
		return other
	}
	return c
}

// isMoreSpecific reports whether c has a specific reason, while other has a generic one and no message.
func isMoreSpecific(c, other Condition) bool {
	if conditions.HasGenericReason(c) {
		return false
	}
	return conditions.HasGenericReason(other) && conditions.UsefulMessage(other) == ""
}

// Subject is "Kind/name".
func (o *Object) Subject() string { return o.Kind + "/" + o.Name }

// HasStatus reports whether a controller has written a status.
func (o *Object) HasStatus() bool { return conditions.HasStatus(o.Object) }

// PauseAnnotation returns the annotation that stops the object's controller, which may be absent.
func (o *Object) PauseAnnotation() model.Value { return poolspec.PauseAnnotation(o.Value) }

// ManagedByAnnotation tells a provider to leave an infrastructure object to another controller.
const ManagedByAnnotation = "cluster.x-k8s.io/managed-by"

// IsExternallyManaged reports whether the object has ManagedByAnnotation.
func (o *Object) IsExternallyManaged() bool {
	_, found := o.Annotation(ManagedByAnnotation)
	return found
}

// Generation returns metadata.generation.
func (o *Object) Generation() int {
	generation, _ := o.Find("metadata", "generation").Int()
	return generation
}

// ObservedGeneration is the last that the controller has seen, 0 when not recorded.
func (o *Object) ObservedGeneration() int {
	_, observed := conditions.Generations(o.Object, o.conditions)
	return observed
}

// EditedAt is the last recorded write of the spec, also by an autoscaler.
func (o *Object) EditedAt() time.Time {
	// Reading managedFields is slow, and few healthy pools need it.
	o.editedOnce.Do(func() {
		o.editedAt = timestamps.Latest(conditions.FieldEditedAt(o.Object, "spec"), conditions.SubresourceWrittenAt(o.Object, "scale"))
	})
	return o.editedAt
}

// HasUndatedScaling reports whether the object was scaled at an unknown time, which may be later than
// EditedAt. The API server records no time for a write to the scale subresource, as by `kubectl scale`.
func (o *Object) HasUndatedScaling() bool {
	return slices.ContainsFunc(o.Find("metadata", "managedFields").Items(), func(entry model.Value) bool {
		return entry.Find("subresource").Text() == "scale" && entry.Find("time").Time().IsZero()
	})
}

// LatestEditAt is when the spec got its present generation, or zero if that is unknown.
func (o *Object) LatestEditAt() time.Time {
	if o.HasUndatedScaling() {
		return time.Time{}
	}
	return o.EditedAt()
}

// HostState is where a physical host is in its provisioning, "" for other objects.
func HostState(o *model.Object) string {
	return cmp.Or(o.Find("status", "provisioning", "state").Text(), o.Find("spec", "status", "provisioningState").Text())
}

// Subtree returns the object and its children at any depth. o may be nil.
func (o *Object) Subtree() []*Object {
	all := DistinctNonNil(o)
	for i := 0; i < len(all); i++ {
		for _, child := range all[i].Children {
			if !slices.Contains(all, child) {
				all = append(all, child)
			}
		}
	}
	return all
}

// WithProviderObjects returns a Machine or MachinePool with its bootstrap and infrastructure objects.
func (o *Object) WithProviderObjects() []*Object {
	return slices.Concat([]*Object{o}, o.BootstrapConfig.Subtree(), o.Infrastructure.Subtree())
}

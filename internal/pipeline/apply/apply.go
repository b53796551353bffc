// Package apply decides what a controller does with each object of a change: create,
// update, keep, delete or recreate it, after ignore rules, pruning and force.
//
// When a folder is deleted, package target gives each of its objects an entry without RenderedInHead. Then:
//
//  1. The unit that delivered the object decides (removal.go). If that unit remains, the question is
//     whether it prunes (prune.go). If it is gone too, the same is first asked about its definition,
//     and then whether its objects go with it (removed_unit.go, finalize.go).
//  2. A deleted Namespace, CRD or definition takes other objects with it (cascade.go).
//  3. Package evaluate/internal/delivered turns a pool's Action into its verdict: Delete and Recreate delete
//     its machines, MayDelete is unknown, and Keep leaves them. Why becomes the cause.
//
// An object that is still delivered can be deleted too: see handover.go and remediation.go.
// Argo CD normally leaves a removed pool running: see owned.go.
package apply

import (
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wording"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/target"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
)

// Action is what happens to an object.
type Action int

// The actions, by increasing severity. Where several apply, the most severe one wins.
const (
	Unchanged Action = iota
	Create
	Update
	// Keep leaves an object in the cluster that is no longer delivered.
	Keep
	// Absent is for an object that only the base has, when the input may be only a part of what is delivered.
	Absent
	// MayDelete is for an object of which it is not known whether it is deleted.
	MayDelete
	Delete
	Recreate
)

// mayDelete is true for MayDelete, Delete and Recreate.
func (a Action) mayDelete() bool { return a >= MayDelete }

func (a Action) isMoreSevereThan(other Action) bool { return a > other }

// Outcome is what happens to one object in one management cluster when the change is applied.
type Outcome struct {
	// Entry has the object's name, and its manifests as the base and the head render them.
	*target.Entry
	Action Action
	// Desired are the manifests as they are applied, and Old those of the base.
	Desired, Old []*model.Object
	// Further has an outcome for each of the entry's further definitions. In those, Of is the outcome of the entry.
	Further []*Outcome
	Of      *Outcome

	// Why explains Keep, MayDelete, Delete and Recreate.
	Why wording.Reason
	// Container, if set, is the Namespace or CRD whose deletion deletes the object.
	Container *Outcome
	// deletedDefinition, if set, is the HelmRelease or the like that stays in git, and whose deletion deletes the object.
	deletedDefinition *Outcome
	// DeletionRemedy, if set, replaces the usual advice for MayDelete.
	DeletionRemedy string

	// WhyMayChange, if set, says why the object may change although its manifests do not show it, as
	// when a field comes from an encrypted value that was edited.
	WhyMayChange wording.Reason
	// Remedy, if set, says how the user can make that change visible.
	Remedy string
	// Condition, if set, says why the visible change may not happen, as when only Helm 4 would make it.
	Condition *Condition
	// HiddenReplicaFields are the replicas fields that may change to a number that cannot be read.
	HiddenReplicaFields []string
	// UnsetSizes are the variables without a value that the change puts into some of those fields, and that --set can supply.
	UnsetSizes []model.Placeholder
	// ReplacedVariables has, for those fields that lose such a variable, the size or maximum that takes its place.
	ReplacedVariables map[string]string
	// MayShrinkInvisibly is true if WhyMayChange may stand for a size or an autoscaler's limit.
	MayShrinkInvisibly bool

	// WhyDeletedIfRefused, if set, says why the object is deleted if the API server refuses its update, as
	// under a Kustomization with spec.force.
	WhyDeletedIfRefused wording.Reason
	// WhyUninstalledIfRefused, if set, says why it is deleted if any object of its HelmRelease is refused.
	WhyUninstalledIfRefused wording.Reason
	// NewForce is a setting that the change turns on, and that deletes the object if the cluster still refuses
	// an edit of an earlier commit.
	NewForce Force
	// UnstableField, if set, is a field that changes on every sync.
	UnstableField *render.Opaque

	inIdleRelease    bool
	mayLoseContainer bool
	unpruned         *Unpruned
}

// Condition is an unknown fact on which a change depends, and the step that makes it known.
type Condition struct {
	Reason wording.Reason
	Remedy string
}

// Changes reports whether the object may be different afterwards.
func (o *Outcome) Changes() bool {
	if !o.WhyMayChange.IsZero() {
		return true
	}
	return o.Action != Unchanged && o.Action != Absent
}

// MayBeDeleted reports whether the sync possibly or certainly deletes the object, even to create it again.
// The outcome may be nil.
func (o *Outcome) MayBeDeleted() bool { return o != nil && o.Action.mayDelete() }

// Whole returns the outcome of all definitions of the name in the target. The outcome may be nil.
func (o *Outcome) Whole() *Outcome {
	if o == nil || o.Of == nil {
		return o
	}
	return o.Of
}

// Definitions returns the outcome, and those of its further definitions.
func (o *Outcome) Definitions() []*Outcome {
	all := []*Outcome{o}
	for _, further := range o.Further {
		if further.Role != target.ReferenceTarget {
			all = append(all, further)
		}
	}
	return all
}

// DeletedWithContainer reports whether the object is deleted because its Namespace or CRD is.
func (o *Outcome) DeletedWithContainer() bool { return o.Container != nil }

// MayLoseContainer reports whether an object's Namespace or CRD may be deleted, even if the object is also
// deleted for another reason. The outcome may be nil.
func MayLoseContainer(o *Outcome) bool { return o != nil && o.mayLoseContainer }

// effect is an action with its reason. The zero value leaves an object alone.
type effect struct {
	action Action
	why    wording.Reason
}

// escalate adopts e if it is more severe than the current action.
func (o *Outcome) escalate(e effect) {
	if e.action.isMoreSevereThan(o.Action) {
		o.Action = e.action
		o.Why = e.why
	}
}

// objectWithoutOverrides returns an empty object, with which to ask what a unit does by default.
func objectWithoutOverrides() *model.Object { return new(model.Object) }

// hasController reports whether a unit, which may be nil, has a definition such as a Kustomization or
// an Application. Any other unit is a set of files that somebody applies in an unknown way.
func hasController(u *target.Unit) bool { return u != nil && u.IsControllerManaged() }

// definedBy reports whether a unit, which may be nil, has a definition of a kind.
func definedBy(u *target.Unit, gk model.GroupKind) bool {
	return hasController(u) && u.Definition.GroupKind() == gk
}

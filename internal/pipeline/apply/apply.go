// Package apply decides what a controller does with each object of a change: create,
// update, keep, delete or recreate it, after ignore rules, pruning and force.
//
// When a folder is deleted, package target gives each of its objects an entry without RenderedInHead. Then:
//
//  1. The unit that delivered the object decides (removal.go). If that unit remains, the question is
//     whether it prunes (prune.go). If it is gone too, the same is first asked about its definition,
//     and then whether its objects go with it (finalize.go).
//  2. A deleted Namespace, CRD or definition takes other objects with it (cascade.go).
//  3. Package evaluate/internal/delivered turns a pool's Action into its verdict: Delete and Recreate delete
//     its machines, MayDelete is unknown, and Keep leaves them. Why becomes the cause.
//
// An object that is still delivered can be deleted too: see handover.go and remediation.go.
package apply

import (
	"cmp"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wording"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/target"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/parallel"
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

// Outcome is what happens to one object in one target (management cluster).
type Outcome struct {
	*target.Entry
	Action Action
	// Desired are the manifests as they are applied, and Old those of the base.
	Desired, Old []*model.Object
	// Why explains Keep, MayDelete, Delete and Recreate.
	Why wording.Reason
	// Container, if set, is the Namespace or CRD whose deletion deletes the object.
	Container *Outcome
	// DeletionRemedy, if set, replaces the usual advice for MayDelete.
	DeletionRemedy string
	// WhyMayChange, if set, says why the object may change although its manifests do not show it.
	WhyMayChange wording.Reason
	// Remedy, if set, says how the user can make that change visible.
	Remedy string
	// Condition, if set, says why the visible change may not happen.
	Condition *Condition
	// HiddenReplicaFields are the replicas fields that may change to a number that cannot be read.
	HiddenReplicaFields []string
	// WhyDeletedIfRefused, if set, says why the object is deleted if its own update is refused.
	WhyDeletedIfRefused wording.Reason
	// WhyUninstalledIfRefused, if set, says why it is deleted if any object of its unit is refused.
	WhyUninstalledIfRefused wording.Reason
	// UnstableField, if set, is a field that changes on every sync.
	UnstableField *render.Opaque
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

// DeletedWithContainer reports whether the object is deleted because its Namespace or CRD is.
func (o *Outcome) DeletedWithContainer() bool { return o.Container != nil }

// effect is an action with its reason. The zero value leaves an object alone.
type effect struct {
	action Action
	why    wording.Reason
}

// escalate adopts e if it is more severe than the current action.
func (o *Outcome) escalate(e effect) {
	if e.action > o.Action {
		o.Action = e.action
		o.Why = e.why
	}
}

// objectWithoutOverrides returns an empty object, with which to ask what a unit does by default.
func objectWithoutOverrides() *model.Object { return new(model.Object) }

// hasController reports whether a unit, which may be nil, has a definition such as a Kustomization or
// an Application. Any other unit is a set of files that somebody applies in an unknown way.
func hasController(u *target.Unit) bool { return u != nil && u.Definition != nil }

// definedBy reports whether a unit, which may be nil, has a definition of a kind.
func definedBy(u *target.Unit, gk model.GroupKind) bool {
	return hasController(u) && u.Definition.GroupKind() == gk
}

// Options describe the base.
type Options struct {
	// Stored, if set, is the state of the cluster. It wins over the objects of base units.
	Stored *model.Snapshot
	// Live is true if Stored is what the cluster has now, and no earlier change is pending.
	Live bool
	// ActionWithoutController applies to a removed object that no known controller delivered.
	ActionWithoutController Action
	// KnownOnlyByName are the objects that an inventory lists and the base lacks.
	KnownOnlyByName map[model.Reference]bool
}

// DecideAll returns the outcome of every object of the comparison.
func DecideAll(c *target.Comparison, options Options) []*Outcome {
	outcomes := lists.Map(c.Entries, func(e *target.Entry) *Outcome { return &Outcome{Entry: e} })
	parallel.Each(parallel.Processors, outcomes, func(_ int, o *Outcome) { options.decide(o) })

	// Each of these steps reads the outcomes of other objects, as the step before left them.
	markUninstallRemediation(outcomes)
	cascade(outcomes, c.Base)
	options.markOrphaningUnits(outcomes, c.Base)
	if !options.Live {
		markHelm4Only(outcomes, c.Head)
	}
	return outcomes
}

func (options Options) decide(o *Outcome) {
	object := func(m target.DeliveredObject) *model.Object { return m.Object.Object }
	o.Desired = lists.Map(o.RenderedInHead, object)
	o.Old = lists.Map(o.RenderedInBase, object)
	if options.Stored != nil {
		if stored, ok := options.Stored.Get(o.GroupKind, o.Namespace, o.Name); ok {
			o.Old = []*model.Object{stored}
		}
	}

	switch {
	case len(o.RenderedInHead) == 0:
		options.decideRemoval(o)
	case len(o.Old) == 0:
		o.decideCreate()
	default:
		options.decideUpdate(o)
	}
	if len(o.RenderedInHead) > 0 {
		o.findUnstableField()
	}
}

func (o *Outcome) decideCreate() {
	m := o.RenderedInHead[0]
	// Of the settings that skip updates, only Flux's IfNotPresent still creates the object.
	neverApplied := settingThatSkipsUpdates(m) != "" && !hasFluxSetting(m.Object.Object, "ssa", "IfNotPresent")
	if neverApplied {
		o.Desired = nil
	} else {
		o.Action = Create
	}

	if unbuilt := unbuiltBaseUnit(m.Unit); unbuilt != nil {
		o.WhyMayChange = mayExistAlready.With(unbuilt.String())
	}
}

func (options Options) decideUpdate(o *Outcome) {
	head := o.RenderedInHead[0]
	old := o.Old[0]
	switch {
	case settingThatSkipsUpdates(head) != "":
		o.Desired[0] = copyOf(old)
	case lostComponent(head.Unit) && !manifest.Equal(o.Desired[0], old):
		// The missing kustomize component may be the only cause of the difference.
		o.Desired[0] = copyOf(old)
		o.WhyMayChange = componentUnavailable.With(head.Unit.String())
	default:
		o.Desired[0] = withOldValues(o.Desired[0], old, ignoredFields(head))
		againstCluster := options.Live || len(o.RenderedInBase) == 0
		o.compareOpaqueFields(againstCluster)
	}

	if !slices.EqualFunc(o.Desired, o.Old, manifest.Equal) {
		o.Action = Update
		o.WhyDeletedIfRefused = whyForced(head)
	}
	if why := whyRecreated(head, o.Action == Update); !why.IsZero() {
		o.escalate(effect{Recreate, why})
	}

	for _, base := range o.RenderedInBase {
		if !options.Live && !base.Unit.FromCluster {
			o.WhyMayChange = cmp.Or(o.WhyMayChange, whyEarlierEditsApply(base, head))
		}
		o.escalate(effectOfLeavingBundle(base, o.RenderedInHead))
		o.escalate(options.effectOfHandover(base, o.RenderedInHead))
	}
}

func copyOf(o *model.Object) *model.Object {
	same := *o
	return &same
}

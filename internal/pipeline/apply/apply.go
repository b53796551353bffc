// Package apply decides what a controller does with each object of a change: create,
// update, keep, delete or recreate it, after ignore rules, pruning and force.
//
// When a folder is deleted, package target gives each of its objects an entry without a Head. Then:
//
//  1. The unit that delivered the object decides (removal.go). If that unit remains, the question is
//     whether it prunes (prune.go). If it is gone too, the same is first asked about its definition,
//     and then whether its objects go with it (finalize.go).
//  2. A deleted Namespace, CRD or definition takes other objects with it (cascade.go).
//  3. Package evaluate/internal/delivered makes a pool's verdict of its Action: Delete and Recreate delete its
//     machines, MayDelete is unknown, and Keep leaves them. Why becomes the cause.
//
// An object that is still delivered can be deleted too: see handover.go and remediation.go.
package apply

import (
	"cmp"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/target"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/parallel"
)

// Action is what happens to an object.
type Action int

// The actions, from the mildest to the gravest. Where several apply, the gravest holds.
const (
	Unchanged Action = iota
	Create
	Update
	// Keep leaves an object in the cluster that is no longer delivered.
	Keep
	// Absent is for an object that only the base has, when the input may be partial.
	Absent
	// MayDelete is for an object of which it is not known whether it is deleted.
	MayDelete
	Delete
	Recreate
)

// Outcome is what happens to one name in one target.
type Outcome struct {
	*target.Entry
	Action Action
	// Desired are the manifests as they are applied, and Old those of the base.
	Desired, Old []*model.Object
	// Why explains Keep, MayDelete, Delete and Recreate.
	Why string
	// WithContainer is true if the object goes because its Namespace or CRD does.
	WithContainer bool
	// Doubt, if set, says why the object may change in a way that cannot be seen.
	Doubt string
	// Remedy, if set, says how the user can remove the doubt.
	Remedy string
	// Condition, if set, says why the change that can be seen may not happen.
	Condition *Condition
	// HiddenSizes are the replicas fields that may change to a number that cannot be seen.
	HiddenSizes []string
	// Forced, if set, says why a refused update deletes the object.
	Forced string
	// Uninstalls, if set, says why the object is deleted if any object of its unit is refused.
	Uninstalls string
	// Unstable, if set, is a field that changes on every sync.
	Unstable *render.Opaque
}

// Condition is an unknown fact on which a change depends, and the step that makes it known.
type Condition struct{ Reason, Remedy string }

// Changes reports whether the object may be different afterwards.
func (o *Outcome) Changes() bool {
	if o.Doubt != "" {
		return true
	}
	return o.Action != Unchanged && o.Action != Absent
}

// fate is an action with its reason. The zero value leaves an object alone.
type fate struct {
	action Action
	why    string
}

// escalate takes a fate that is graver than the present one.
func (o *Outcome) escalate(f fate) {
	if f.action > o.Action {
		o.Action = f.action
		o.Why = f.why
	}
}

// anyObject has no settings of its own. It serves to ask what a unit does by default.
func anyObject() *model.Object { return new(model.Object) }

// hasController reports whether a unit, which may be nil, has a definition such as a Kustomization
// or an Application. Any other is just files, which somebody applies in an unknown way.
func hasController(u *target.Unit) bool { return u != nil && u.Definition != nil }

// definedBy reports whether a unit, which may be nil, has a definition of a kind.
func definedBy(u *target.Unit, gk model.GroupKind) bool {
	return hasController(u) && u.Definition.GroupKind() == gk
}

// Options say what the base is.
type Options struct {
	// Stored, if set, is the state of the cluster. It wins over the objects of base units.
	Stored *model.Snapshot
	// Live is true if Stored is what the cluster has now, and no earlier change is pending.
	Live bool
	// Unowned is the action for an object without a known controller that only the base has.
	Unowned Action
	// Unseen are the objects of the base of which only the names are known, from an inventory.
	Unseen map[model.Reference]bool
}

// All decides about every entry.
func All(c *target.Comparison, options Options) []*Outcome {
	outcomes := lists.Map(c.Entries, func(e *target.Entry) *Outcome { return &Outcome{Entry: e} })
	parallel.Each(parallel.Processors, outcomes, func(_ int, o *Outcome) { options.decide(o) })

	// These steps read the outcomes of other objects, each also those of the step before.
	remediate(outcomes)
	cascade(outcomes, c.Base)
	options.findStaying(outcomes, c.Base)
	if !options.Live {
		markHelm4Only(outcomes, c.Head)
	}
	return outcomes
}

func (options Options) decide(o *Outcome) {
	object := func(m target.Member) *model.Object { return m.Object.Object }
	o.Desired = lists.Map(o.Head, object)
	o.Old = lists.Map(o.Base, object)
	if options.Stored != nil {
		if stored, ok := options.Stored.Get(o.GroupKind, o.Namespace, o.Name); ok {
			o.Old = []*model.Object{stored}
		}
	}

	switch {
	case len(o.Head) == 0:
		options.remove(o)
	case len(o.Old) == 0:
		o.create()
	default:
		options.update(o)
	}
	if len(o.Head) > 0 {
		o.findUnstable()
	}
}

func (o *Outcome) create() {
	m := o.Head[0]
	neverApplied := skipped(m) != "" && !fluxSetting(m.Object.Object, "ssa", "IfNotPresent")
	if neverApplied {
		o.Desired = nil
	} else {
		o.Action = Create
	}

	if unbuilt := mayHaveDelivered(m.Unit); unbuilt != nil {
		o.Doubt = "it may exist already: " + unbuilt.String() + " could not be rendered in the base"
	}
}

func (options Options) update(o *Outcome) {
	now := o.Head[0]
	old := o.Old[0]
	switch {
	case skipped(now) != "":
		o.Desired[0] = copyOf(old)
	case lostComponent(now.Unit) && !manifest.Equal(o.Desired[0], old):
		// The difference may be nothing but what the component does.
		o.Desired[0] = copyOf(old)
		o.Doubt = "a component of " + now.Unit.String() + " is not available"
	default:
		o.Desired[0] = restore(o.Desired[0], old, ignoredFields(now))
		o.compareOpaque(options.Live || len(o.Base) == 0)
	}

	if !slices.EqualFunc(o.Desired, o.Old, manifest.Equal) {
		o.Action = Update
		o.Forced = forced(now)
	}
	if why := replaced(now, o.Action == Update); why != "" {
		o.escalate(fate{Recreate, why})
	}

	for _, was := range o.Base {
		if !options.Live && !was.Unit.Observed {
			o.Doubt = cmp.Or(o.Doubt, released(was, now))
		}
		o.escalate(leavesBundle(was, o.Head))
		o.escalate(options.handover(was, o.Head))
	}
}

func copyOf(o *model.Object) *model.Object {
	same := *o
	return &same
}

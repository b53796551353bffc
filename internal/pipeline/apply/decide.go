package apply

import (
	"cmp"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/target"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/parallel"
)

// DecideAll decides what Flux or Argo CD does to every object when it goes from the base to the head.
//
// The rendered manifests do not show that by themselves. A pool that leaves git stays in the cluster if
// its Kustomization has prune: false. An edit is not applied to an object with reconcile: disabled. And an
// untouched pool is deleted if its Namespace is.
func DecideAll(c *target.Comparison, options Options) []*Outcome {
	options.outdatedInCluster = findOutdatedInCluster(c.Base)
	outcomes := lists.Map(c.Entries, func(e *target.Entry) *Outcome { return &Outcome{Entry: e} })
	parallel.Each(parallel.Processors, outcomes, func(_ int, o *Outcome) {
		options.decide(o)
		options.decideFurther(o)
	})
	further := lists.FlatMap(lists.Filter(outcomes, func(o *Outcome) bool { return len(o.Further) > 0 }), func(o *Outcome) []*Outcome {
		return o.Definitions()[1:]
	})

	// Each of these steps reads the outcomes of other objects, as the step before left them.
	markUninstallRemediation(outcomes)           // a failed Helm upgrade may uninstall the whole release
	cascade(outcomes, further, c.Base)           // a deleted Namespace, CRD or HelmRelease takes its objects along
	markUnpruned(outcomes)                       // Argo CD does not delete an object whose owner stays
	options.markOrphaningUnits(outcomes, c.Base) // a removed Kustomization may leave all its objects behind
	options.markIdleReleases(outcomes)           // a HelmRelease is upgraded if its values or its source are edited
	if !options.Live {
		markHelm4Only(outcomes, c.Head) // some edits happen only if Helm 4 installs the release
	}
	return outcomes
}

// Options describe the base.
type Options struct {
	// Stored, if set, has objects from a cluster or a dump. They count instead of those that the base renders.
	Stored *model.Snapshot
	// Live is true if Stored is what the cluster has now, and no earlier change is pending.
	Live bool
	// ActionWithoutController applies to a removed object that no known controller delivered.
	ActionWithoutController Action
	// KnownOnlyByName are the objects that the inventory of Flux or Argo CD lists, and the base lacks.
	KnownOnlyByName map[model.Reference]bool
	// UneditedInputs are values and sources that the cluster already has, although Stored may lack them.
	UneditedInputs map[model.Reference]bool

	// outdatedInCluster are the units of a cluster or dump that may sync before they get their new spec.
	outdatedInCluster map[*target.Unit]bool
}

func (options Options) decide(o *Outcome) {
	o.Old, o.Desired = options.manifestsAsApplied(o)

	switch {
	case len(o.RenderedInHead) == 0:
		options.decideRemoval(o)
	case len(o.Old) == 0:
		o.decideCreate()
	default:
		options.decideUpdate(o)
	}
	if len(o.RenderedInHead) > 0 {
		o.findUnstableField() // a random value that replaces machines on every sync
	}
}

// decideFurther gives each further definition an outcome of its own.
func (options Options) decideFurther(o *Outcome) {
	for _, e := range o.Entry.Further {
		further := &Outcome{Entry: e, Of: o}
		options.decide(further)
		o.Further = append(o.Further, further)
		if o.Action == Unchanged && further.Changes() && e.Role != target.ReferenceTarget {
			o.Action = Update // The manifests look equal, as when an encrypted value of that definition changes.
		}
	}
}

func (o *Outcome) decideCreate() {
	rendered := o.RenderedInHead[0]
	// Of the settings that skip updates, only Flux's IfNotPresent still creates the object.
	neverApplied := settingThatSkipsUpdates(rendered) != "" && !hasFluxSetting(rendered.Object.Object, "ssa", "IfNotPresent")
	if neverApplied {
		o.Desired = nil
	} else {
		o.Action = Create
	}

	// If the base could not be rendered in full, the object may only look new.
	if unbuilt := unbuiltBaseUnit(rendered.Unit); unbuilt != nil {
		o.WhyMayChange = mayExistAlready.With(unbuilt.String())
	}
}

func (options Options) decideUpdate(o *Outcome) {
	options.keepOldValues(o)

	head := o.RenderedInHead[0]
	if !slices.EqualFunc(o.Desired, o.Old, manifest.Equal) {
		o.Action = Update
		o.WhyDeletedIfRefused = whyForced(head) // a forced apply recreates what it cannot update
	}
	if why := whyRecreated(head, o.Action == Update); !why.IsZero() {
		o.escalate(effect{Recreate, why})
	}
	if o.Role == target.ReferenceTarget {
		return // The two definitions do not follow each other.
	}

	inHead := o.RenderedInHead
	if o.Of != nil { // The old unit may keep its definition beside this one.
		inHead = slices.Concat(inHead, o.Of.RenderedInHead)
	}
	for _, base := range o.RenderedInBase {
		// Unlike a cluster, git does not show whether the edits of earlier commits were applied.
		if !options.Live && !base.Unit.FromCluster {
			o.WhyMayChange = cmp.Or(o.WhyMayChange, whyEarlierEditsApply(base, head))
			o.NewForce = cmp.Or(o.NewForce, forceTurnedOn(base, head))
		}
		// If the object moves to another bundle, Kustomization or release, the old one may delete it.
		o.escalate(effectOfLeavingBundle(base, inHead))
		o.escalate(options.effectOfHandover(base, inHead))
	}
}

// keepOldValues undoes those differences of the desired manifest that are not applied, or may not be real.
// It treats only the first definition, since each further one has an outcome of its own.
func (options Options) keepOldValues(o *Outcome) {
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
		o.Desired[0] = withOldValues(o.Desired[0], old, options.fieldsIgnoredInTime(head))

		// A field that cannot be read, such as an encrypted one, has a placeholder, which must not pass for an edit.
		againstCluster := options.Live || len(o.RenderedInBase) == 0
		o.compareOpaqueFields(againstCluster)
		o.compareUnsetSizes()
	}
}

func copyOf(o *model.Object) *model.Object {
	same := *o
	return &same
}

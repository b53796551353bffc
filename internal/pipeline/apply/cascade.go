package apply

import (
	"cmp"
	"maps"
	"slices"
	"sync"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wording"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/target"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// cascade extends each deletion to the objects that go with it, although git may still have them:
//
//	deleted                              also deleted
//	a Namespace                          the objects in it
//	a CRD or Crossplane XRD              the objects of its kind
//	a HelmRelease or other definition    the objects that it applied, depending on its settings
//
// So pruning a Namespace deletes a HelmRelease in it, which uninstalls its pools in another namespace.
//
// Each Outcome says what a sync does to one object. Its Old has the object's manifests before the change,
// and RenderedInBase also says which units (HelmReleases, Kustomizations and so on) applied them. further
// has the outcomes of further definitions, so that an unapplied copy of a Namespace cannot hide its deletion.
func cascade(outcomes, further []*Outcome, base []*target.Unit) {
	if len(further) > 0 {
		outcomes = slices.Concat(outcomes, further)
	}

	// One deletion can cause another, so repeat. Actions only get more severe, so this ends.
	d := findDeletions(outcomes)
	for d.propagate(outcomes) {
		d = findDeletions(outcomes)
	}

	// The objects of a chart that is not rendered are unknown, so the release as a whole is marked too.
	for _, baseUnit := range base {
		if headUnit := baseUnit.OtherSide; headUnit != nil && hasController(baseUnit) {
			headUnit.DeletionRisk = d.deletionRisk(baseUnit)
		}
	}
}

// deletions indexes the deleted objects whose deletion also deletes other objects.
type deletions struct {
	namespaces map[string][]*Outcome
	// crdsByGroup also has Crossplane's XRDs.
	crdsByGroup map[string][]*Outcome
	// definitions has every deleted object, but only those of Flux and Argo CD are looked up.
	definitions map[definitionKey]*Outcome
	targets     func() targetContents
}

// definitionKey identifies a Flux or Argo CD object together with the unit that delivers it.
type definitionKey struct {
	model.Reference
	appliedBy *target.Unit
}

func findDeletions(outcomes []*Outcome) deletions {
	d := deletions{
		namespaces:  map[string][]*Outcome{},
		crdsByGroup: map[string][]*Outcome{},
		definitions: map[definitionKey]*Outcome{},
		targets:     lazyTargetContents(outcomes),
	}
	for _, o := range outcomes {
		if !o.Action.mayDelete() || o.Role == target.SpareCopy { // Removing the bootstrap copy of flux-system deletes nothing.
			continue
		}
		if !definesReferencedKind(o, outcomes) {
			d.addNamespaceOrCRD(o, outcomes)
		}
		for _, rendered := range o.RenderedInBase {
			if key := (definitionKey{o.Reference, rendered.Unit}); o.Of == nil || d.definitions[key] == nil {
				d.definitions[key] = o
			}
		}
	}
	return d
}

// definesReferencedKind recognizes a CRD such as that of AWSMachineTemplate, while a pool or Cluster refers
// to an object of that kind. Its deletion fails the check by itself, and does not cascade: the approvals that
// users have stored name only the CRD, and would not cover further objects.
func definesReferencedKind(crd *Outcome, outcomes []*Outcome) bool {
	if crd.GroupKind != model.CRDKind || len(crd.Old) == 0 {
		return false
	}
	if crd.Old[0].Find("spec").Exists() {
		return false // the few CRDs whose spec the parser keeps always cascade
	}

	isInstance := func(part kinds.Part) bool { return manifest.Defines(crd.Old[0], part.GroupKind) }
	return slices.ContainsFunc(outcomes, func(o *Outcome) bool {
		return len(o.Old) > 0 && slices.ContainsFunc(kinds.Parts(o.Old[0]), isInstance)
	})
}

// propagate applies the deletions to all outcomes, and reports whether any changed.
func (d deletions) propagate(outcomes []*Outcome) (changed bool) {
	for _, o := range outcomes {
		before := o.Action
		d.deleteWithNamespaceOrCRD(o)
		d.mayDeleteWithUnknownNamespace(o)
		for _, rendered := range o.RenderedInBase {
			d.deleteWithUnit(o, rendered.Unit)
		}
		changed = changed || o.Action != before
	}
	return changed
}

// addNamespaceOrCRD records a Namespace, CRD or Crossplane definition that a controller or --prune may delete.
func (d deletions) addNamespaceOrCRD(o *Outcome, outcomes []*Outcome) {
	isNamespace := manifest.IsDeletableNamespace(o.Reference)
	if len(o.RenderedInBase) == 0 || !isNamespace && !manifest.DefinesKinds(o.GroupKind) {
		return
	}
	if !hasController(o.RenderedInBase[0].Unit) && !isPrunedManifest(o, outcomes) {
		return // kubectl does not prune one that merely left a folder
	}
	if !hasController(o.RenderedInBase[0].Unit) && mayComeFromSharedFolder(o, outcomes) {
		possible := *o
		possible.Action = MayDelete
		o = &possible
	}

	if isNamespace {
		d.namespaces[o.Name] = append(d.namespaces[o.Name], o)
		return
	}
	group := manifest.DefinedGroup(o.Old[0])
	d.crdsByGroup[group] = append(d.crdsByGroup[group], o)
}

// deleteWithNamespaceOrCRD deletes an existing object along with its Namespace, or the definition of its
// kind. That is certain only within one target.
func (d deletions) deleteWithNamespaceOrCRD(o *Outcome) {
	if len(o.Old) == 0 {
		return
	}

	for _, container := range d.containersOf(o) {
		o.mayLoseContainer = true
		action := container.Action
		if container.Target != o.Target {
			action = MayDelete
		}
		if action.isMoreSevereThan(o.Action) {
			o.Action = action
			o.Why = containerRemoved.With(describeContainer(container.Kind), container.Why)
			o.Container = container
			o.DeletionRemedy = cmp.Or(container.DeletionRemedy, KeepAdvice(container))
		}
	}
}

// containersOf returns the Namespace and the definition of the kind of an object, if they may be deleted.
func (d deletions) containersOf(o *Outcome) []*Outcome {
	ofKind := lists.Filter(d.crdsByGroup[o.Group], func(c *Outcome) bool { return manifest.Defines(c.Old[0], o.GroupKind) })
	return lists.Filter(slices.Concat(d.namespaces[o.Namespace], ofKind), func(c *Outcome) bool { return d.mayReach(c, o) })
}

// mayReach reports whether a Namespace or CRD may be in the cluster of an object.
func (d deletions) mayReach(container, o *Outcome) bool {
	return container.Target == o.Target || len(o.RenderedInBase) > 0 && d.targets().mayReach(container, o.RenderedInBase[0].Unit)
}

// deleteWithUnit deletes an object along with the HelmRelease, Kustomization or Application that applied it.
func (d deletions) deleteWithUnit(o *Outcome, u *target.Unit) {
	definitionDeletion := d.deletionOfDefinition(u)
	if definitionDeletion == nil || !definitionDeletion.Action.isMoreSevereThan(o.Action) {
		return
	}
	if !isDeletedWithUnit(u, o.Old[0]) {
		if doubt := doubtAboutOptOut(u, o.Old[0]); !doubt.IsZero() && o.Old[0].Rendered() && isDeletedWithUnit(u, objectWithoutOverrides()) {
			o.escalate(effect{MayDelete, doubt})
		}
		return
	}

	inherited := effect{definitionDeletion.Action, deletedWithUnit.With(u.String(), definitionDeletion.Why)}
	if protectionOf(u, o.Old[0], "Delete") == maybeProtected { // whether Delete=false protects it depends on Argo CD's version
		inherited = effect{MayDelete, wording.Join(inherited.why, argoCDVersionAdvice("Delete"))}
	}
	if inherited.action.isMoreSevereThan(o.Action) {
		o.escalate(inherited)
		o.Container = nil
		o.deletedDefinition = definitionDeletion
		o.DeletionRemedy = definitionDeletion.DeletionRemedy
	}
}

// deletionOfDefinition returns the outcome that deletes the Flux or Argo CD object of a unit although
// the repository still defines it, as when its Namespace is deleted. It is nil if there is none.
func (d deletions) deletionOfDefinition(u *target.Unit) *Outcome {
	isStillInGit := u.OtherSide != nil
	if u.Definition == nil || !isStillInGit {
		return nil
	}

	ref := u.Definition.Reference()
	if own := d.definitions[definitionKey{ref, u}]; own != nil && own.DeletedWithContainer() {
		return own // like flux-system, it applies its own definition
	}
	return d.definitions[definitionKey{ref, u.ParentUnit}]
}

// deletionRisk says why any object of a unit may be deleted, or returns no reason. Either the unit's
// definition is deleted and takes its objects along by default, or its target namespace is deleted.
func (d deletions) deletionRisk(u *target.Unit) wording.Reason {
	if o := d.deletionOfDefinition(u); o != nil && isDeletedWithUnit(u, objectWithoutOverrides()) {
		return o.Why
	}

	poolNamespaces := sync.OnceValue(func() []render.NamespacePattern { return render.HiddenPoolNamespaces(u.OtherSide.Unit) })
	hasPools := func(o *Outcome) bool {
		if u.Kind != manifest.ApplicationSet.Kind {
			fits := func(n render.NamespacePattern) bool { return !n.IsAssumed && render.GlobsOverlap(n.Name, o.Name) }
			return d.targets().mayReach(o, u) && (o.Name == render.DestinationNamespace(u.Unit) || slices.ContainsFunc(poolNamespaces(), fits))
		}
		// The generators choose the destination. Pools that leave the set need an approval anyway.
		reached := target.Key{Folder: u.Target.Folder, Destination: o.Target.Destination}
		return reached.MayBeSame(o.Target) &&
			slices.ContainsFunc(poolNamespaces(), func(n render.NamespacePattern) bool { return render.GlobsOverlap(n.Name, o.Name) })
	}

	// An approval stores the reason, so it must name every Namespace.
	var risk, separator wording.Reason
	for _, name := range slices.Sorted(maps.Keys(d.namespaces)) {
		if i := slices.IndexFunc(d.namespaces[name], hasPools); i >= 0 {
			risk = wording.Join(risk, separator, targetNamespaceRemoved.With(d.namespaces[name][i].Kind, name))
			separator = wording.Name(", ")
		}
	}
	return risk
}

// describeContainer names a container from the point of view of an object inside it. A Project alone
// could be mistaken for an AppProject of Argo CD.
func describeContainer(kind string) wording.Reason {
	if kind == manifest.Project.Kind {
		return itsProject
	}
	return itsContainer.With(kind)
}

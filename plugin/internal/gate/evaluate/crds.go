package evaluate

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/apply"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/target"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/evaluate/internal/delivered"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/evaluate/internal/management"
)

// Changing a CRD or a Crossplane CompositeResourceDefinition can affect pools that are made from its instances:
//
//   - Pruning it deletes all instances, also those that are only in the cluster.
//   - Changing a default in its schema changes each instance that omits the field.
//
// This file marks such a change as a hazard, which needs an approval. The CRDs of Cluster API, HyperShift and
// their providers are checked as controller upgrades instead.

// withDefinitionHazards adds each hazardous definition to changed, in place of any entry that it has there.
func withDefinitionHazards(changed []*objectChange, mgmt management.Cluster, r *relations, withoutOutput delivered.UnitsWithoutOutput) []*objectChange {
	for _, o := range slices.Concat(mgmt.Scope.Outcomes(), mgmt.Scope.Further()) {
		if !manifest.DefinesKinds(o.GroupKind) || len(o.RenderedInBase) == 0 {
			continue
		}
		selectedByUser := o.RenderedInBase[0].Unit.SelectedOnEitherSide()
		onlyLooksRemoved := withoutOutput.ExplainsAbsence(o) // its chart or kustomization could not be rendered
		if !selectedByUser || onlyLooksRemoved {
			continue
		}

		change := kindDefinition{outcome: o, mgmt: mgmt, relations: r}.hazardousChange()
		if change == nil {
			continue
		}
		change.outcome, change.isFurther = o, isFurther(mgmt, o)
		changed = slices.DeleteFunc(changed, func(c *objectChange) bool { return c.outcome == o })
		changed = append(changed, change)
	}
	return changed
}

// kindDefinition is a CRD or a Crossplane definition of the base.
type kindDefinition struct {
	// outcome says what the sync does to the definition.
	outcome   *apply.Outcome
	mgmt      management.Cluster
	relations *relations
}

func (d kindDefinition) oldManifest() *model.Object { return d.outcome.Old[0] }

// hazardousChange returns the definition's change if it may affect pools. It is nil if it does not, or if the
// instances in the input are evaluated instead.
func (d kindDefinition) hazardousChange() *objectChange {
	if kinds.IsMachineAPIGroup(manifest.DefinedGroup(d.oldManifest())) {
		return nil
	}
	if d.outcome.MayBeDeleted() {
		return d.deletionHazard()
	}
	return d.defaultsHazard()
}

// deletionHazard reports a pruned definition from whose instances a Composition makes pools.
func (d kindDefinition) deletionHazard() *objectChange {
	if !d.outcome.RenderedInBase[0].Unit.IsControllerManaged() {
		return nil // kubectl does not prune a definition that was only removed from a folder
	}

	composition := d.composition()
	if composition == nil || len(d.instances()) > 0 { // Instances in the input are reported as deleted themselves.
		return nil
	}
	hazard := "deleting this definition deletes every object of its kind in the cluster, and " + composition.String() + " creates pools from those objects"
	return &objectChange{action: deleted, old: d.oldManifest(), hazard: hazard}
}

// defaultsHazard reports an edited definition with a changed default that reaches an instance with
// pools.
func (d kindDefinition) defaultsHazard() *objectChange {
	mayBeEdited := len(d.outcome.RenderedInHead) > 0 && d.outcome.RenderedInHead[0].Unit.Changed()
	if !mayBeEdited {
		return nil
	}
	instancesWithPools := lists.Filter(d.instances(), d.makesPools)
	composition := d.composition()
	if len(instancesWithPools) == 0 && composition == nil {
		return nil
	}

	before, after, edited := d.mgmt.Change.EditedDefinition(d.outcome)
	if !edited {
		return nil
	}
	for _, changed := range changedDefaults(before, after) {
		var affected string
		switch i := slices.IndexFunc(instancesWithPools, changed.appliesTo); {
		case i >= 0:
			affected = instancesWithPools[i].Kind + " " + instancesWithPools[i].Name + ", from which pools are created"
		case len(instancesWithPools) == 0:
			affected = "the objects in the cluster from which " + composition.String() + " creates pools"
		default:
			continue // No known instance gets this default.
		}

		const noHiddenChange = ""
		c := compareObjects(before, after, noHiddenChange)
		c.hazard = "the default of " + changed.field + " changes for " + affected
		return c
	}
	return nil
}

// instances are the existing objects of the input that the definition defines.
func (d kindDefinition) instances() []*apply.Outcome {
	group := manifest.DefinedGroup(d.oldManifest())
	return lists.Filter(d.mgmt.Scope.Outcomes(), func(o *apply.Outcome) bool {
		return o.Group == group && len(o.Old) > 0 && manifest.Defines(d.oldManifest(), o.GroupKind)
	})
}

// composition finds a Crossplane Composition that makes pools from instances of the kind, or nil.
// Crossplane is not run here, so such a Composition is a unit whose unrendered output may have pools.
func (d kindDefinition) composition() *target.Unit {
	for _, u := range d.mgmt.Change.Units.Base {
		if !u.IsControllerManaged() || !target.MayHidePools(u.Unit) {
			continue
		}
		if manifest.Defines(d.oldManifest(), model.RefKind(u.Definition.Find("spec", "compositeTypeRef"))) {
			return u
		}
	}
	return nil
}

// makesPools reports whether an instance stays, and leads to pools: by rendering them, as a HelmRelease does,
// or because a controller creates them from it.
func (d kindDefinition) makesPools(o *apply.Outcome) bool {
	if len(o.Desired) == 0 {
		return false
	}

	if d.relations.definesUnit(o.Desired[0]) {
		id := render.ID{Kind: o.Kind, Namespace: o.Namespace, Name: o.Name}
		return slices.ContainsFunc(d.mgmt.Change.Units.Head, func(u *target.Unit) bool { return u.ID == id && u.LeadsToPools() })
	}

	// Ask how an edit of the instance would be treated, since a new default amounts to one.
	c := &objectChange{action: updated, old: o.Old[0], new: o.Desired[0]}
	d.relations.classify(c)
	return slices.Contains([]relation{makesMachines, indirectInput, embedsManifests}, c.relation)
}

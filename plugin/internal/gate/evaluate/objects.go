package evaluate

import (
	"cmp"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/install"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/apply"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/evaluate/internal/delivered"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/evaluate/internal/management"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/evaluate/internal/syncplan"
)

// accountForObjects decides for each changed object whether it passes the gate. It lists the changes of all
// management clusters, examines how each relates to machines, and turns those facts into a report entry.
func accountForObjects(change *pipeline.Change, mgmtResults []mgmtResult, gaps []Gap, digests *unitDigests, kapp *kapp, options Options) []Change {
	if !change.HasBase() {
		return nil
	}

	relations := newRelations(change, mgmtResults, options.MachineKinds)
	withoutOutput := findUnitsWithoutOutput(gaps)
	changed := lists.Map(mgmtResults, func(evaluated mgmtResult) []*objectChange {
		objects := changedObjects(evaluated.mgmt, relations, withoutOutput)
		// Add the CRDs whose edit or removal endangers the objects of their kind.
		return withDefinitionHazards(objects, evaluated.mgmt, relations, withoutOutput)
	})

	examiner := &objectExaminer{
		options:     options,
		mgmtResults: mgmtResults,
		relations:   relations,
		kapp:        kapp,
		autoscalers: newAutoscalerFinder(change),
		coverage:    findCoverage(mgmtResults, slices.Concat(changed...)),
		reviews:     reviewsOf(mgmtResults),
	}
	reporter := objectReporter{digests: digests, mask: options.Approvals.mask, coveredClassEdits: classEditsOfUnits(gaps)}

	var out []Change
	for i, evaluated := range mgmtResults {
		refused := refusedObjects(evaluated.Findings)
		var entries []Change
		for _, c := range changed[i] {
			c.refused = !c.isFurther && refused[c.object().Reference()] && !evaluated.admitted[c.object().Reference()]
			examiner.fillInFacts(c, evaluated)

			controllers := evaluated.controllers
			if c.isFurther {
				controllers = examiner.reviews[c.outcome].controllers
			}
			entry := reporter.toChange(c, evaluated, controllers)
			isUnrelatedToMachines := entry.Disposition == Outside
			comparesWithCluster := c.base == clusterBase
			if isUnrelatedToMachines && comparesWithCluster {
				continue // unrelated objects are not read from a cluster, so they all look new
			}
			entries = append(entries, entry)
		}
		out = append(out, joinDefinitions(entries)...)
	}
	return out
}

// changedObjects lists the definitions that differ in one management cluster.
func changedObjects(mgmt management.Cluster, relations *relations, withoutOutput delivered.UnitsWithoutOutput) []*objectChange {
	return changedObjectsOf(func(model.GroupKind) bool { return true }, mgmt, relations, withoutOutput)
}

// changedObjectsOf is changedObjects for some kinds.
func changedObjectsOf(isWanted func(model.GroupKind) bool, mgmt management.Cluster, relations *relations, withoutOutput delivered.UnitsWithoutOutput) []*objectChange {
	var out []*objectChange
	if len(mgmt.Scope.Outcomes()) == 0 { // plain manifests, which no unit delivers
		for _, o := range mgmt.Desired.All() {
			if !isWanted(o.GroupKind()) {
				continue
			}
			if c := compareObjects(mgmt.Base.Find(o.Reference()), o, ""); c != nil {
				out = append(out, c)
			}
		}
		return out
	}
	for _, o := range slices.Concat(mgmt.Scope.Outcomes(), mgmt.Scope.Further()) {
		if !isWanted(o.GroupKind) {
			continue
		}
		if c := reportableChange(mgmt, o, relations, withoutOutput); c != nil {
			c.outcome, c.isFurther = o, isFurther(mgmt, o)
			out = append(out, c)
		}
	}
	return out
}

// isFurther reports whether the rules read another definition of the object when they give the verdicts.
func isFurther(mgmt management.Cluster, o *apply.Outcome) bool {
	return o != mgmt.Scope.Outcome(o.Reference)
}

// reportableChange is changeOf, but returns nil for an object that gets no entry of its own in the report.
func reportableChange(mgmt management.Cluster, o *apply.Outcome, relations *relations, withoutOutput delivered.UnitsWithoutOutput) *objectChange {
	object := syncplan.LastManifest(o)
	if object == nil || !isFurther(mgmt, o) && !mgmt.Scope.Reports(object) {
		return nil
	}
	if c := takenNameChange(o, relations.poolSets); c != nil && o.Of == nil {
		return c
	}
	if !o.Changes() {
		return nil
	}
	if withoutOutput.ExplainsAbsence(o) {
		return nil // it only looks removed, because its chart or kustomization does not render
	}
	if !relations.definesUnit(object) {
		return changeOf(mgmt, o)
	}

	// An object that delivers others, such as a HelmRelease, is left to accountForUnits. The exception is
	// a wrapper, such as a ManifestWork, whose change endangers an embedded pool, release or Namespace, or a set's clusters.
	if !manifest.IsWrapper(o.GroupKind) {
		return nil
	}
	c := changeOf(mgmt, o)
	if c == nil {
		return nil
	}
	isBaseRendered := !relations.baseIsPlain && !mgmt.Change.Live // If so, the gap of the old unit reports the loss.
	hasHazard := namespaceHazard(c, relations.poolNamespaces) != "" || clusterSelectionHazard(c, relations.poolSets) != "" ||
		embeddedReleaseHazard(mgmt, c) != ""
	if c.losesLastPool() && !isBaseRendered || hasHazard {
		return c
	}
	return nil
}

// changeOf turns what a sync does to an object into its change, or nil.
func changeOf(mgmt management.Cluster, o *apply.Outcome) *objectChange {
	old := cmp.Or(mgmt.Base.Find(o.Reference), lists.First(o.Old))
	changed := mgmt.Desired.Find(o.Reference)
	if isFurther(mgmt, o) {
		old, changed = lists.First(o.Old), lists.First(o.Desired)
	}
	// A sync may delete and recreate a hook Job that installs a controller. That counts as an update.
	reinstalls := o.Action == apply.Recreate && changed != nil && install.InstallsController(changed)
	if o.MayBeDeleted() && !reinstalls {
		return &objectChange{action: deleted, old: old}
	}
	if changed == nil {
		return nil // it was dropped because its name is unknown, which fails the gate
	}
	if o.Action == apply.Keep && len(changedFields(old, changed)) == 0 {
		return &objectChange{action: kept, old: old, new: changed} // no longer applied, but not pruned
	}
	return compareObjects(old, changed, o.WhyMayChange.String())
}

// compareObjects returns the change between two versions, or nil if there is none. For a new object, old is nil.
// hiddenChange, if set, says why equal manifests may still differ, as with a new encrypted value.
func compareObjects(old, changed *model.Object, hiddenChange string) *objectChange {
	if old == nil {
		return &objectChange{action: created, new: changed, hiddenChange: hiddenChange}
	}
	fields := changedFields(old, changed)
	if len(fields) == 0 && hiddenChange == "" {
		return nil
	}
	return &objectChange{action: updated, old: old, new: changed, fields: fields, hiddenChange: hiddenChange}
}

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
		coverage:    findCoverage(mgmtResults, slices.Concat(changed...)),
	}
	reporter := objectReporter{digests: digests, mask: options.Approvals.mask, coveredClassEdits: classEditsOfUnits(gaps)}

	var out []Change
	for i, evaluated := range mgmtResults {
		refused := refusedObjects(evaluated.Findings)
		for _, c := range changed[i] {
			c.refused = refused[c.object().Reference()] && !evaluated.admitted[c.object().Reference()]
			examiner.fillInFacts(c, evaluated)

			entry := reporter.toChange(c, evaluated)
			isUnrelatedToMachines := entry.Disposition == Outside
			comparesWithCluster := c.base == clusterBase
			if isUnrelatedToMachines && comparesWithCluster {
				continue // unrelated objects are not read from a cluster, so they all look new
			}
			out = append(out, entry)
		}
		for _, c := range changedOtherCopies(evaluated.mgmt, relations, withoutOutput) {
			examiner.fillInFacts(c, evaluated)
			// The rules have not read this definition, so an entry that passes would claim too much.
			if entry := reporter.toChange(c, evaluated); entry.Disposition == Unaccounted || entry.Disposition == NotCovered {
				out = append(out, entry)
			}
		}
	}
	return out
}

// changedObjects lists the objects that differ in one management cluster.
func changedObjects(mgmt management.Cluster, relations *relations, withoutOutput delivered.UnitsWithoutOutput) []*objectChange {
	var out []*objectChange
	if len(mgmt.Scope.Outcomes()) == 0 { // plain manifests, which no unit delivers
		for _, o := range mgmt.Desired.All() {
			if c := compareObjects(mgmt.FindInBase(o.Reference()), o, ""); c != nil {
				out = append(out, c)
			}
		}
		return out
	}
	for _, o := range mgmt.Scope.Outcomes() {
		if c := reportableChange(mgmt, o, relations, withoutOutput); c != nil {
			out = append(out, c)
		}
	}
	return out
}

// reportableChange is changeOf, but returns nil for an object that gets no entry of its own in the report.
func reportableChange(mgmt management.Cluster, o *apply.Outcome, relations *relations, withoutOutput delivered.UnitsWithoutOutput) *objectChange {
	object := syncplan.LastManifest(o)
	if object == nil || !isOtherCopy(mgmt, o) && !mgmt.Scope.Reports(object) {
		return nil
	}
	if c := takenNameChange(o, relations.poolSets); c != nil {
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
	// a wrapper, such as a ManifestWork, whose change endangers an embedded pool or its Namespace.
	if !manifest.IsWrapper(o.GroupKind) {
		return nil
	}
	c := changeOf(mgmt, o)
	if c == nil {
		return nil
	}
	isBaseRendered := !relations.baseIsPlain && !mgmt.Change.Live // If so, the gap of the old unit reports the loss.
	if c.losesLastPool() && !isBaseRendered || namespaceHazard(c, relations.poolNamespaces) != "" {
		return c
	}
	return nil
}

// changeOf turns what a sync does to an object into its change, or nil.
func changeOf(mgmt management.Cluster, o *apply.Outcome) *objectChange {
	old := cmp.Or(mgmt.FindInBase(o.Reference), syncplan.First(o.Old))
	changed := mgmt.FindInDesired(o.Reference)
	if isOtherCopy(mgmt, o) {
		old, changed = syncplan.First(o.Old), syncplan.First(o.Desired)
	}
	// A sync may delete and recreate a hook Job that installs a controller. That counts as an update.
	reinstalls := o.Action == apply.Recreate && changed != nil && install.InstallsController(changed)
	if syncplan.MayDelete(o) && !reinstalls {
		if len(o.Dropped) > 0 {
			old = o.Dropped[0].Object.Object
		}
		return &objectChange{action: deleted, old: old}
	}
	if changed == nil {
		return nil // it was dropped because its name is unknown, which fails the gate
	}
	if o.Action == apply.Keep && len(changedFields(old, changed)) == 0 {
		return &objectChange{action: kept, old: old, new: changed} // no longer applied, but not pruned
	}
	c := compareObjects(old, changed, cmp.Or(o.WhyMayChange.String(), whyAmbiguous(o)))
	if c != nil {
		c.unreadDefinition = unreadDefinition(o)
	}
	return c
}

// whyAmbiguous is set if an object has several differing definitions. The rules read only the first.
func whyAmbiguous(o *apply.Outcome) string {
	wereDifferent := len(o.Desired) > 1 && syncplan.DefinedDifferently(o.Old)
	if o.Action == apply.Update && (wereDifferent || syncplan.DefinedDifferently(o.Desired)) {
		return "the object is defined several times with different content"
	}
	return ""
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

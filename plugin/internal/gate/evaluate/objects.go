package evaluate

import (
	"cmp"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/install"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/ownership"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/apply"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/evaluate/internal/delivered"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/evaluate/internal/management"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/evaluate/internal/syncplan"
)

// This file finds the changed objects and the facts about them. From those, object_rules.go decides
// each one's disposition: whether it passes the gate, and why.

func accountForObjects(change *pipeline.Change, mgmtResults []mgmtResult, gaps []Gap, digests *unitDigests, kapp *kapp, options Options) []Change {
	if !change.HasBase() {
		return nil
	}

	relations := newRelations(change, mgmtResults, options.MachineKinds)
	withoutOutput := findUnitsWithoutOutput(gaps)
	changed := lists.Map(mgmtResults, func(evaluated mgmtResult) []*objectChange {
		return withDefinitionHazards(changedObjects(evaluated.mgmt, relations, withoutOutput), evaluated.mgmt, relations, withoutOutput)
	})

	facts := &objectFacts{
		options:     options,
		mgmtResults: mgmtResults,
		relations:   relations,
		kapp:        kapp,
		coverage:    findCoverage(mgmtResults, slices.Concat(changed...)),
	}
	entries := objectReporter{digests: digests, mask: options.Approvals.mask, approvedWithUnits: classEditsOfUnits(gaps)}

	var out []Change
	for i, evaluated := range mgmtResults {
		refused := refusedObjects(evaluated.Findings)
		for _, c := range changed[i] {
			c.refused = refused[c.object().Reference()]
			facts.addTo(c, evaluated)

			entry := entries.toChange(c, evaluated)
			if entry.Disposition == Outside && c.base == clusterBase {
				continue // unrelated objects are not read from a cluster, so they all look new
			}
			out = append(out, entry)
		}
	}
	return out
}

// changedObjects lists the objects that differ in one management cluster. The definition of a unit,
// such as a HelmRelease, is accounted for with that unit.
func changedObjects(mgmt management.Cluster, relations *relations, withoutOutput delivered.UnitsWithoutOutput) []*objectChange {
	var out []*objectChange
	if len(mgmt.SyncPlan.Outcomes()) == 0 { // plain manifests, which no unit delivers
		for _, o := range mgmt.Desired.All() {
			if c := compareObjects(mgmt.FindInBase(o.Reference()), o, ""); c != nil {
				out = append(out, c)
			}
		}
		return out
	}
	for _, o := range mgmt.SyncPlan.Outcomes() {
		object := syncplan.LastManifest(o)
		switch {
		case !o.Changes(), object == nil, !mgmt.SyncPlan.Reports(object): // nothing to report
		case withoutOutput.ExplainsAbsence(o): // it only looks removed, because its unit does not render
		case relations.isUnit(object) && !manifest.IsWrapper(o.GroupKind): // see accountForUnits
		case relations.isUnit(object): // a wrapper's unit does not cover the Namespaces that it embeds
			if c := changeOf(mgmt, o); c != nil && namespaceHazard(c, relations.poolNamespaces) != "" {
				out = append(out, c)
			}
		default:
			if c := changeOf(mgmt, o); c != nil {
				out = append(out, c)
			}
		}
	}
	return out
}

// changeOf turns what a sync does to an object into its change, or nil. The actions from MayDelete on are
// those that may delete the object, even if it is created again.
func changeOf(mgmt management.Cluster, o *apply.Outcome) *objectChange {
	old := cmp.Or(mgmt.FindInBase(o.Reference), syncplan.First(o.Old))
	changed := mgmt.FindInDesired(o.Reference)
	// An installer that is created again, as a hook is, counts for what it installs.
	reinstalls := o.Action == apply.Recreate && changed != nil && install.InstallsController(changed)
	if syncplan.MayDelete(o) && !reinstalls {
		return &objectChange{action: deleted, old: old}
	}
	if changed == nil {
		return nil // it was dropped because its name is unknown, which fails the gate
	}
	if o.Action == apply.Keep && len(changedFields(old, changed)) == 0 {
		return &objectChange{action: kept, old: old, new: changed}
	}
	return compareObjects(old, changed, cmp.Or(o.WhyMayChange.String(), whyAmbiguous(o)))
}

// whyAmbiguous is set if an object has several differing definitions. The rules read only the first.
func whyAmbiguous(o *apply.Outcome) string {
	if o.Action == apply.Update && syncplan.DefinedDifferently(o.Desired) {
		return "the object is defined several times with different content"
	}
	return ""
}

// compareObjects returns the change between two versions, or nil if there is none. For a new object, old is nil.
func compareObjects(old, changed *model.Object, whyMayChange string) *objectChange {
	if old == nil {
		return &objectChange{action: created, new: changed, whyMayChange: whyMayChange}
	}
	fields := changedFields(old, changed)
	if len(fields) == 0 && whyMayChange == "" {
		return nil
	}
	return &objectChange{action: updated, old: old, new: changed, fields: fields, whyMayChange: whyMayChange}
}

// objectFacts finds the facts about changed objects. It knows all management clusters, because a class
// that one gets may be used in another.
type objectFacts struct {
	options     Options
	mgmtResults []mgmtResult
	relations   *relations
	kapp        *kapp
	coverage    map[objectKey]verdictCoverage
	// references caches the dependencies of each management cluster, by its index in mgmtResults.
	references manifest.Memo[int, dependencies]
}

// addTo fills in the facts of c, which is a change in the management cluster of sr.
func (f *objectFacts) addTo(c *objectChange, evaluated mgmtResult) {
	mgmt := evaluated.mgmt
	key := objectKeyOf(mgmt, c.object().Reference())
	c.excluded = !mgmt.Selects(c.object())
	c.coverage = f.coverage[key]
	c.base = baseKindOf(mgmt, c)
	c.now = f.options.Now
	if c.action == updated && !mgmt.Change.ComparesRevisions() {
		c.bothSidesFromCluster = management.CameFromAPIServer(c.old) && management.CameFromAPIServer(c.new)
	}

	f.relations.classify(c)
	c.hazard = cmp.Or(
		c.hazard,
		namespaceHazard(c, f.relations.poolNamespaces),
		adoptionHazard(mgmt, c),
		definitionHazard(mgmt, c),
		clusterSecretHazard(c, mgmt.Change.Units.Head, f.options.MachineKinds),
	)

	// The other facts are costly, and no rule reads them for these objects.
	if c.coverage == ownVerdict || c.role == kinds.Auxiliary || c.isUnrelated() {
		return
	}

	c.users, c.usedByClass = f.usersInAllClusters(c, key)
	if c.relation == embedsManifests {
		c.contents = classifyContents(c, evaluated, f.mgmtResults, f.options)
	}
	if c.role == kinds.Template && c.action == updated {
		c.kappVersioned = f.kapp.isVersioned(c.old, c.new)
	}
}

// usersInAllClusters says which pools refer to the object in any management cluster, and whether a
// ClusterClass does.
func (f *objectFacts) usersInAllClusters(c *objectChange, key objectKey) (found userState, usedByClass bool) {
	for i := range f.mgmtResults {
		mgmt := f.mgmtResults[i].mgmt
		if objectKeyOf(mgmt, key.Reference) != key {
			continue
		}

		refs := f.references.Get(i, func() dependencies { return findDependencies(mgmt) })
		inScope, usedByClassInScope := usersOf(c, mgmt, refs)
		found = max(found, inScope)
		usedByClass = usedByClass || usedByClassInScope
	}
	return found, usedByClass
}

func baseKindOf(mgmt management.Cluster, c *objectChange) baseKind {
	switch {
	case mgmt.Change.ComparesRevisions():
		return completeBase
	case mgmt.Change.Live, ownership.IsFromCluster(c.old):
		return clusterBase
	case mgmt.BaseIsComplete, len(mgmt.Base.List(c.object().GroupKind(), "")) > 0:
		return completeBase
	}
	return partialBase
}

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
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/evaluate/internal/scope"
)

// This file finds the changed objects and the facts about them. From those, object_rules.go decides
// each one's disposition: whether it passes the gate, and why.

func accountForObjects(change *pipeline.Change, scopeResults []scopeResult, gaps []Gap, digests *unitDigests, kapp *kapp, options Options) []Change {
	if !change.HasBase() {
		return nil
	}

	relations := newRelations(change, scopeResults, options.MachineKinds)
	lost := findLostUnits(gaps)
	changed := lists.Map(scopeResults, func(sr scopeResult) []*objectChange {
		return withDefinitionHazards(changedObjects(sr.sides, relations, lost), sr.sides, relations, lost)
	})

	facts := &objectFacts{
		options:      options,
		scopeResults: scopeResults,
		relations:    relations,
		kapp:         kapp,
		coverage:     findCoverage(scopeResults, slices.Concat(changed...)),
	}
	entries := objectReporter{digests: digests, mask: options.Approvals.mask, approvedWithUnits: classEditsOfUnits(gaps)}

	var out []Change
	for i, sr := range scopeResults {
		refused := refusedObjects(sr.Findings)
		for _, c := range changed[i] {
			c.refused = refused[c.object().Reference()]
			facts.addTo(c, sr)

			entry := entries.toChange(c, sr)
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
func changedObjects(sides scope.Sides, relations *relations, lost delivered.LostUnits) []*objectChange {
	var out []*objectChange
	if len(sides.Delivery.Outcomes()) == 0 { // plain manifests, which no unit delivers
		for _, o := range sides.Desired.All() {
			if c := compareObjects(scope.Find(o.Reference(), sides.Base), o, ""); c != nil {
				out = append(out, c)
			}
		}
		return out
	}
	for _, o := range sides.Delivery.Outcomes() {
		object := scope.LastManifest(o)
		switch {
		case !o.Changes(), object == nil, !sides.Delivery.Reports(object): // nothing to report
		case lost.Hides(o): // it only looks removed, because its unit does not render
		case relations.isUnit(object) && !manifest.IsWrapper(o.GroupKind): // see accountForUnits
		case relations.isUnit(object): // a wrapper's unit does not cover the Namespaces that it embeds
			if c := changeOf(sides, o); c != nil && namespaceHazard(c, relations.poolNamespaces) != "" {
				out = append(out, c)
			}
		default:
			if c := changeOf(sides, o); c != nil {
				out = append(out, c)
			}
		}
	}
	return out
}

// changeOf turns what a sync does to an object into its change, or nil. The actions from MayDelete on are
// those that may delete the object, even if it is created again.
func changeOf(sides scope.Sides, o *apply.Outcome) *objectChange {
	old := cmp.Or(scope.Find(o.Reference, sides.Base), scope.First(o.Old))
	changed := scope.Find(o.Reference, sides.Desired)
	// An installer that is created again, as a hook is, counts for what it installs.
	reinstalls := o.Action == apply.Recreate && changed != nil && install.InstallsController(changed)
	if o.Action >= apply.MayDelete && !reinstalls {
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
	if o.Action == apply.Update && scope.DefinedDifferently(o.Desired) {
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
	options      Options
	scopeResults []scopeResult
	relations    *relations
	kapp         *kapp
	coverage     map[objectKey]verdictCoverage
	// references caches the dependencies of each management cluster, by its index in scopeResults.
	references manifest.Memo[int, dependencies]
}

// addTo fills in the facts of c, which is a change in the management cluster of sr.
func (f *objectFacts) addTo(c *objectChange, sr scopeResult) {
	sides := sr.sides
	key := objectKeyOf(sides, c.object().Reference())
	c.excluded = !sides.Selects(c.object())
	c.coverage = f.coverage[key]
	c.base = baseKindOf(sides, c)
	c.now = f.options.Now
	if c.action == updated && !sides.Change.ComparesRevisions() {
		c.bothSidesFromCluster = !c.old.Rendered() && !c.new.Rendered()
	}

	f.relations.classify(c)
	c.hazard = cmp.Or(
		c.hazard,
		namespaceHazard(c, f.relations.poolNamespaces),
		adoptionHazard(sides, c),
		definitionHazard(sides, c),
		clusterSecretHazard(c, sides.Change.Units.Head, f.options.MachineKinds),
	)

	// The other facts are costly, and no rule reads them for these objects.
	if c.coverage == ownVerdict || c.role == kinds.Auxiliary || c.isUnrelated() {
		return
	}

	c.users, c.usedByClass = f.usersInAllScopes(c, key)
	if c.relation == embedsManifests {
		c.contents = classifyContents(c, sr, f.scopeResults, f.options)
	}
	if c.role == kinds.Template && c.action == updated {
		c.kappVersioned = f.kapp.isVersioned(c.old, c.new)
	}
}

// usersInAllScopes says which pools refer to the object in any management cluster, and whether a
// ClusterClass does.
func (f *objectFacts) usersInAllScopes(c *objectChange, key objectKey) (found userState, usedByClass bool) {
	for i := range f.scopeResults {
		sides := f.scopeResults[i].sides
		if objectKeyOf(sides, key.Reference) != key {
			continue
		}

		refs := f.references.Get(i, func() dependencies { return findDependencies(sides) })
		inScope, usedByClassInScope := usersOf(c, sides, refs)
		found = max(found, inScope)
		usedByClass = usedByClass || usedByClassInScope
	}
	return found, usedByClass
}

func baseKindOf(sides scope.Sides, c *objectChange) baseKind {
	switch {
	case sides.Change.ComparesRevisions():
		return completeBase
	case sides.Change.Live, ownership.IsFromCluster(c.old):
		return clusterBase
	case sides.BaseIsComplete, len(sides.Base.List(c.object().GroupKind(), "")) > 0:
		return completeBase
	}
	return partialBase
}

package evaluate

import (
	"cmp"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/ownership"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/apply"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/evaluate/internal/delivered"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/evaluate/internal/scope"
)

// This file finds the changed objects and the facts about them. object_rules.go decides.

// accountForObjects gives each changed object its disposition.
func accountForObjects(change *pipeline.Change, judgements []judgement, gaps []Gap, digests *unitDigests, kapp *kapp, options Options) []Change {
	if !change.HasBase() {
		return nil
	}

	relations := newRelations(change, judgements, options.MachineKinds)
	lost := lostUnits(gaps)
	changed := lists.Map(judgements, func(j judgement) []*objectChange {
		return withDefinitionHazards(changedObjects(j.sides, relations, lost), j.sides, relations, lost)
	})

	facts := &objectFacts{
		options:    options,
		judgements: judgements,
		relations:  relations,
		kapp:       kapp,
		coverage:   findCoverage(judgements, slices.Concat(changed...)),
	}
	entries := objectEntries{digests: digests, mask: options.Approvals.mask, approvedWithUnits: classEditsOfUnits(gaps)}

	var out []Change
	for i, j := range judgements {
		refused := refusedObjects(j.Findings)
		for _, c := range changed[i] {
			c.refused = refused[c.object().Reference()]
			facts.addTo(c, j)

			entry := entries.of(c, j)
			if entry.Disposition == Outside && c.base == clusterBase {
				continue // a cluster is not asked for unrelated objects, so all look new
			}
			out = append(out, entry)
		}
	}
	return out
}

// changedObjects lists what differs in a scope. A definition of a unit is left to the unit.
func changedObjects(sides scope.Sides, relations *relations, lost delivered.LostUnits) []*objectChange {
	var out []*objectChange
	if len(sides.Delivery.Outcomes()) == 0 {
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
		case !o.Changes(), object == nil, !sides.Delivery.Reports(object):
		case lost.Hold(o):
		case relations.isUnit(object) && !manifest.IsWrapper(o.GroupKind):
		case relations.isUnit(object): // its unit does not have the Namespaces that it carries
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

func changeOf(sides scope.Sides, o *apply.Outcome) *objectChange {
	old := cmp.Or(scope.Find(o.Reference, sides.Base), scope.First(o.Old))
	changed := scope.Find(o.Reference, sides.Desired)
	if o.Action >= apply.MayDelete {
		return &objectChange{action: deleted, old: old}
	}
	if changed == nil {
		return nil // it is left out for want of a name, which fails the gate
	}
	if o.Action == apply.Keep && len(changedFields(old, changed)) == 0 {
		return &objectChange{action: kept, old: old, new: changed}
	}
	return compareObjects(old, changed, cmp.Or(o.Doubt, ambiguity(o)))
}

// ambiguity is set if only a later definition of an object changes, which no rule would see.
func ambiguity(o *apply.Outcome) string {
	if o.Action == apply.Update && scope.DefinedDifferently(o.Desired) {
		return "it is defined several times with different content"
	}
	return ""
}

// compareObjects returns nil if nothing changes. Old is nil for a new object.
func compareObjects(old, changed *model.Object, doubt string) *objectChange {
	if old == nil {
		return &objectChange{action: created, new: changed, doubt: doubt}
	}
	fields := changedFields(old, changed)
	if len(fields) == 0 && doubt == "" {
		return nil
	}
	return &objectChange{action: updated, old: old, new: changed, fields: fields, doubt: doubt}
}

// objectFacts knows all management clusters: a class that one gets may be used in another.
type objectFacts struct {
	options    Options
	judgements []judgement
	relations  *relations
	kapp       *kapp
	coverage   map[objectKey]coverage
	// references are found when first needed, by the index of the judgement.
	references manifest.Memo[int, dependencies]
}

// addTo completes a change of one management cluster with what its disposition depends on.
func (f *objectFacts) addTo(c *objectChange, j judgement) {
	sides := j.sides
	key := objectKeyOf(sides, c.object().Reference())
	c.excluded = !sides.Selects(c.object())
	c.coverage = f.coverage[key]
	c.base = baseKindOf(sides, c)
	c.now = f.options.Now
	if c.action == updated && !sides.Change.ComparesRevisions() {
		c.recorded = !c.old.Rendered() && !c.new.Rendered()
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
	if c.coverage == ownVerdict || c.role == kinds.Auxiliary {
		return
	}
	if c.isUnrelated() {
		return
	}

	c.users, c.ofClass = f.users(c, key)
	if c.relation == embedsManifests {
		c.contents = judgeContents(c, j, f.judgements, f.options)
	}
	if c.role == kinds.Template && c.action == updated {
		c.versioned = f.kapp.versions(c.old, c.new)
	}
}

// users is usersOf for all management clusters that have the object.
func (f *objectFacts) users(c *objectChange, key objectKey) (found users, ofClass bool) {
	for i := range f.judgements {
		sides := f.judgements[i].sides
		if objectKeyOf(sides, key.Reference) != key {
			continue
		}

		refs := f.references.Get(i, func() dependencies { return findReferences(sides) })
		here, ofClassHere := usersOf(c, sides, refs)
		found = max(found, here)
		ofClass = ofClass || ofClassHere
	}
	return found, ofClass
}

func baseKindOf(sides scope.Sides, c *objectChange) baseKind {
	switch {
	case sides.Change.ComparesRevisions():
		return wholeBase
	case sides.Change.Live, ownership.Stored(c.old):
		return clusterBase
	case sides.Whole, len(sides.Base.List(c.object().GroupKind(), "")) > 0:
		return wholeBase
	}
	return partialBase
}

package evaluate

import (
	"maps"
	"path"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/apply"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/target"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/evaluate/internal/delivered"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/evaluate/internal/management"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/evaluate/internal/syncplan"
)

// The change of a CRD or Crossplane definition affects the objects of its kind. Package apply deletes
// those of the input along with it. This file covers changed defaults, and the instances that only
// the cluster has. The CRDs of Cluster API, HyperShift and their providers are left to the advisories.

// withDefinitionHazards adds to changed each definition whose change may delete or roll pools; its hazard
// says how. An outcome is what a sync does to one object. Lost units are the charts and Kustomizations
// that did not render.
func withDefinitionHazards(changed []*objectChange, mgmt management.Cluster, r *relations, withoutOutput delivered.UnitsWithoutOutput) []*objectChange {
	for _, o := range mgmt.SyncPlan.Outcomes() {
		if !manifest.DefinesKinds(o.GroupKind) || len(o.RenderedInBase) == 0 {
			continue
		}
		if !o.RenderedInBase[0].Unit.SelectedOnEitherSide() || withoutOutput.ExplainsAbsence(o) {
			continue
		}

		change := kindDefinition{Outcome: o, mgmt: mgmt, relations: r}.hazardousChange()
		if change == nil {
			continue
		}
		changed = slices.DeleteFunc(changed, func(c *objectChange) bool { return c.object().Reference() == o.Reference })
		changed = append(changed, change)
	}
	return changed
}

// kindDefinition is a CRD or a Crossplane definition of the base.
type kindDefinition struct {
	*apply.Outcome
	mgmt      management.Cluster
	relations *relations
}

// hazardousChange returns the definition's change if it may affect pools. It is nil if it does not, or if the
// instances in the input are evaluated instead.
func (d kindDefinition) hazardousChange() *objectChange {
	if kinds.IsMachineAPIGroup(manifest.DefinedGroup(d.Old[0])) {
		return nil
	}
	if syncplan.MayDelete(d.Outcome) {
		return d.deletionHazard()
	}
	return d.defaultsHazard()
}

// deletionHazard reports a pruned definition from whose instances a Composition makes pools.
func (d kindDefinition) deletionHazard() *objectChange {
	if !isControllerManaged(d.RenderedInBase[0].Unit) {
		return nil // kubectl does not prune a definition that was only removed from a folder
	}

	composition := d.composition()
	if composition == nil || len(d.instances()) > 0 {
		return nil
	}
	hazard := "deleting this definition deletes every object of its kind in the cluster, and " + composition.String() + " creates pools from those objects"
	return &objectChange{action: deleted, old: d.Old[0], hazard: hazard}
}

// defaultsHazard reports an edited definition with a changed default that reaches an instance with
// pools.
func (d kindDefinition) defaultsHazard() *objectChange {
	if len(d.RenderedInHead) == 0 || !d.RenderedInHead[0].Unit.Changed() {
		return nil
	}
	instancesWithPools := lists.Filter(d.instances(), d.makesPools)
	composition := d.composition()
	if len(instancesWithPools) == 0 && composition == nil {
		return nil
	}

	before, after, edited := pipeline.EditedDefinition(d.mgmt.Change, d.Outcome)
	if !edited {
		return nil
	}
	for _, changed := range changedDefaults(before, after) {
		affected := ""
		if i := slices.IndexFunc(instancesWithPools, changed.appliesTo); i >= 0 {
			affected = instancesWithPools[i].Kind + " " + instancesWithPools[i].Name + ", from which pools are created"
		} else if len(instancesWithPools) == 0 {
			affected = "the objects in the cluster from which " + composition.String() + " creates pools"
		}
		if affected == "" {
			continue
		}

		c := compareObjects(before, after, "")
		c.hazard = "the default of " + changed.field + " changes for " + affected
		return c
	}
	return nil
}

// instances are the existing objects of the input that the definition defines.
func (d kindDefinition) instances() []*apply.Outcome {
	group := manifest.DefinedGroup(d.Old[0])
	return lists.Filter(d.mgmt.SyncPlan.Outcomes(), func(o *apply.Outcome) bool {
		return o.Group == group && len(o.Old) > 0 && manifest.Defines(d.Old[0], o.GroupKind)
	})
}

// composition finds a Crossplane Composition that makes pools from instances of the kind, or nil.
func (d kindDefinition) composition() *target.Unit {
	for _, u := range d.mgmt.Change.Units.Base {
		if !isControllerManaged(u) || !target.MayHidePools(u.Unit) {
			continue
		}
		if manifest.Defines(d.Old[0], model.RefKind(u.Definition.Find("spec", "compositeTypeRef"))) {
			return u
		}
	}
	return nil
}

func (d kindDefinition) makesPools(o *apply.Outcome) bool {
	if len(o.Desired) == 0 {
		return false
	}

	if d.relations.isUnit(o.Desired[0]) {
		id := render.ID{Kind: o.Kind, Namespace: o.Namespace, Name: o.Name}
		return slices.ContainsFunc(d.mgmt.Change.Units.Head, func(u *target.Unit) bool { return u.ID == id && u.LeadsToPools() })
	}

	c := &objectChange{action: updated, old: o.Old[0], new: o.Desired[0]}
	d.relations.classify(c)
	return slices.Contains([]relation{makesMachines, indirectInput, embedsManifests}, c.relation)
}

// schemaDefault names a field with a default, in one version of an API.
type schemaDefault struct {
	// version is empty for all versions.
	version string
	// field has "*" for the items of a list and the values of a map.
	field string
	// mayCreateParents is true if the maps above the field may be defaulted too.
	mayCreateParents bool
}

// changedDefaults lists the defaults that differ, in the API versions that both sides have.
func changedDefaults(before, after *model.Object) []schemaDefault {
	old := defaultsByVersion(before)
	now := defaultsByVersion(after)

	var changed []schemaDefault
	for _, version := range slices.Sorted(maps.Keys(old)) {
		if now[version] == nil {
			continue
		}
		fields := slices.AppendSeq(slices.Collect(maps.Keys(old[version])), maps.Keys(now[version]))
		for _, field := range lists.SortedUnique(fields) {
			if old[version][field] != now[version][field] {
				mayCreateParents := version == "" || hasDefaultAbove(field, fields)
				changed = append(changed, schemaDefault{version: version, field: field, mayCreateParents: mayCreateParents})
			}
		}
	}
	return changed
}

func hasDefaultAbove(field string, withDefaults []string) bool {
	return slices.ContainsFunc(withDefaults, func(above string) bool { return strings.HasPrefix(field, above+".") })
}

// compositionDefaults are the settings of a Crossplane definition, with the fields of instances that they fill.
var compositionDefaults = map[string]string{
	"defaultCompositionRef":          "spec.compositionRef",
	"enforcedCompositionRef":         "spec.enforcedCompositionRef", // no instance has this field, so it applies to all
	"defaultCompositionUpdatePolicy": "spec.compositionUpdatePolicy",
}

func defaultsByVersion(definition *model.Object) map[string]map[string]string {
	spec := definition.Find("spec")
	all := map[string]map[string]string{"": {}}
	for setting, field := range compositionDefaults {
		all[""][field] = manifest.Canonical(spec.Find(setting))
	}

	for _, version := range spec.Find("versions").Items() {
		defaults := map[string]string{}
		collectDefaults(version.Find("schema", "openAPIV3Schema", "properties", "spec"), "spec", defaults)
		all[version.Find("name").Text()] = defaults
	}
	return all
}

func collectDefaults(schema model.Value, field string, into map[string]string) {
	if !schema.IsMap() {
		return
	}
	if value := schema.Get("default"); value.Exists() {
		into[field] = manifest.Canonical(value)
	}

	for name, property := range schema.Get("properties").Fields() {
		collectDefaults(property, field+"."+name, into)
	}
	collectDefaults(schema.Get("items"), field+".*", into)
	collectDefaults(schema.Get("additionalProperties"), field+".*", into)
}

// appliesTo reports whether the API server gives an instance the default.
func (s schemaDefault) appliesTo(o *apply.Outcome) bool {
	instance := o.Desired[0]
	keys := strings.Split(s.field, ".")
	if s.version != "" && s.version != path.Base(instance.APIVersion) {
		return false
	}
	// Fields that only schedule the syncs of a unit, such as its interval, do not change what it
	// delivers.
	if manifest.DefinesUnit(o.GroupKind) && len(keys) > 1 && slices.Contains(render.FluxSchedulingFields, keys[1]) {
		return false
	}
	return s.wouldFill(instance.Value, keys)
}

// wouldFill reports whether the default would be put into v. The API server puts it only into a map
// that exists or has a default itself, and a missing list has no items to fill.
func (s schemaDefault) wouldFill(v model.Value, keys []string) bool {
	switch {
	case len(keys) == 0:
		return !v.Exists()
	case !v.Exists() && !s.mayCreateParents:
		return false
	case keys[0] != "*":
		return s.wouldFill(v.Get(keys[0]), keys[1:])
	}

	below := slices.Clip(v.Items())
	for _, value := range v.Fields() {
		below = append(below, value)
	}
	return slices.ContainsFunc(below, func(item model.Value) bool { return s.wouldFill(item, keys[1:]) })
}

package evaluate

import (
	"maps"
	"path"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/apply"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// changedDefaults lists the schema defaults that differ between two versions of a CRD or Crossplane
// definition, in the API versions that both have. A new default changes every instance that omits the field.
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
				mayCreateParents := version == allVersions || hasDefaultAbove(field, fields)
				changed = append(changed, schemaDefault{version: version, field: field, mayCreateParents: mayCreateParents})
			}
		}
	}
	return changed
}

// schemaDefault names a field with a default, in one version of an API.
type schemaDefault struct {
	// version is an API version such as v1, or allVersions.
	version string
	// field has "*" for the items of a list and the values of a map.
	field string
	// mayCreateParents is true if the maps above the field may be defaulted too.
	mayCreateParents bool
}

// allVersions stands for the API version of a default that is set outside of any schema.
const allVersions = ""

func hasDefaultAbove(field string, withDefaults []string) bool {
	return slices.ContainsFunc(withDefaults, func(above string) bool { return strings.HasPrefix(field, above+".") })
}

// compositionDefaults are the settings of a Crossplane definition, with the fields of instances that they fill.
var compositionDefaults = map[string]string{
	"defaultCompositionRef":          "spec.compositionRef",
	"enforcedCompositionRef":         "spec.enforcedCompositionRef", // no instance has this field, so it applies to all
	"defaultCompositionUpdatePolicy": "spec.compositionUpdatePolicy",
}

// defaultsByVersion maps each API version to its defaults, by field path.
func defaultsByVersion(definition *model.Object) map[string]map[string]string {
	spec := definition.Find("spec")
	all := map[string]map[string]string{allVersions: {}}
	for setting, field := range compositionDefaults {
		all[allVersions][field] = manifest.Canonical(spec.Find(setting))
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
	if s.version != allVersions && s.version != path.Base(instance.APIVersion) {
		return false
	}
	// Fields that only schedule the syncs of a Flux object, such as its interval, do not change what it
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

	return slices.ContainsFunc(v.Children(), func(item model.Value) bool { return s.wouldFill(item, keys[1:]) })
}

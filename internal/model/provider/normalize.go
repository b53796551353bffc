package provider

import (
	"cmp"
	"encoding/json"
	"maps"
	"slices"
	"strings"

	apiversion "k8s.io/apimachinery/pkg/version"
	"sigs.k8s.io/yaml"
)

// State is one side of a change.
type State struct {
	// Object is the provider's object. For a pool it is nil when it is not known.
	Object Object
	// MachinePool, BootstrapConfig and Cluster surround a pool. Cluster is the managed
	// control plane if there is one, else the Cluster's infrastructure.
	MachinePool, BootstrapConfig, Cluster Object
}

// root is the field at which the description's paths start.
func (k *Kind) root() string {
	if k.Role == RoleTemplate {
		return "spec.template.spec"
	}
	return "spec"
}

// GroupKind returns the API group and the kind of an object.
func GroupKind(o Object) (group, kind string) {
	group, _, _ = strings.Cut(text(o, "apiVersion"), "/")
	return group, text(o, "kind")
}

func apiVersion(o Object) string {
	_, version, _ := strings.Cut(text(o, "apiVersion"), "/")
	return version
}

// predates reports whether an object has an API version from before the description.
func (k *Kind) predates(o Object) bool {
	return o != nil && k.since != "" && apiversion.CompareKubeAwareVersionStrings(apiVersion(o), k.since) < 0
}

// normalize returns the fields of a state in the form that the controller compares.
func (k *Kind) normalize(s State) Object {
	spec, ok := clone(get(s.Object, k.root())).(Object)
	if !ok {
		spec = Object{}
	}
	set(spec, "MachinePool", s.MachinePool["spec"])
	set(spec, "BootstrapConfig", s.BootstrapConfig["spec"])
	for _, layer := range k.layers() {
		for _, m := range layer.Moved {
			m.apply(spec, apiVersion(s.Object))
		}
	}
	for field, from := range k.Inherits {
		update(spec, split(field), func(own any) any { return inherit(own, clone(get(s.Cluster, "spec."+from))) })
	}
	for _, field := range slices.Sorted(maps.Keys(k.Defaults)) {
		update(spec, split(field), func(own any) any {
			if own == nil || own == "" && !slices.Contains(k.Nullable, field) {
				return clone(k.Defaults[field])
			}
			return own
		})
	}
	for _, layer := range k.layers() {
		for field, format := range layer.Formats {
			update(spec, split(field), formats[format])
		}
	}
	if version := text(spec, "version"); version != "" && !strings.Contains(version, "+") {
		spec["version"] = version + k.VersionSuffix
	}
	return spec
}

// apply converts a spec of an API version; of any, if the version is empty.
func (m Move) apply(spec Object, version string) {
	value := get(spec, m.From)
	if value == nil || version != "" && len(m.In) > 0 && !slices.Contains(m.In, version) {
		return
	}
	set(spec, m.From, nil)
	if isZero(get(spec, m.To)) {
		set(spec, m.To, value)
	}
	if !isZero(value) {
		for field, implied := range m.Implies {
			set(spec, field, implied)
		}
	}
}

// aliases lists a field and the fields that are moved to it, by precedence.
func (k *Kind) aliases(field string) []string {
	out := []string{field}
	for _, layer := range k.layers() {
		for _, m := range layer.Moved {
			if m.To == field {
				out = append(out, m.From)
			}
		}
	}
	return out
}

func inherit(own, shared any) any {
	keys, isMap := own.(Object)
	if merged, ok := shared.(Object); ok && isMap {
		maps.Copy(merged, keys)
		return merged
	}
	if isZero(own) {
		return shared
	}
	return own
}

// formats reduce equivalent spellings to one. They leave values of another type alone.
var formats = map[string]func(any) any{
	// The "v" is optional.
	"version": format(func(s string) any {
		if s == "" {
			return nil
		}
		return "v" + strings.TrimPrefix(s, "v")
	}),
	// Anything after the patch number is ignored.
	"release": format(func(s string) any {
		release, _, _ := strings.Cut(s, "-")
		return release
	}),
	"caseless": format(func(s string) any { return strings.ToLower(s) }),
	"unordered": format(func(items []any) any {
		slices.SortFunc(items, func(a, b any) int { return cmp.Compare(encode(a), encode(b)) })
		return items
	}),
	// Raw JSON, in which empty values count.
	"json": format(func(v any) any { return encode(v) }),
	// A string of YAML that a webhook reformats.
	"yaml": format(func(s string) any {
		if data, err := yaml.YAMLToJSON([]byte(s)); err == nil && (data[0] == '{' || data[0] == '[') {
			return string(data)
		}
		return s
	}),
	"reference": format(reference),
	// Cluster API fills dataSecretName in when there is a configRef.
	"bootstrap": format(func(b Object) any {
		if ref, ok := b["configRef"].(Object); ok && len(ref) > 0 {
			b["configRef"] = reference(ref)
			delete(b, "dataSecretName")
		}
		return b
	}),
}

func format[T any](reduce func(T) any) func(any) any {
	return func(v any) any {
		if typed, ok := v.(T); ok {
			return reduce(typed)
		}
		return v
	}
}

// reference keeps what identifies the target. Its API version replaces nothing.
func reference(ref Object) any {
	group, kind := GroupKind(ref)
	return Object{"apiGroup": cmp.Or(text(ref, "apiGroup"), group), "kind": kind, "name": ref["name"]}
}

func encode(v any) string {
	data, _ := json.Marshal(v) // fails only for NaN and infinities, which no API accepts
	return string(data)
}

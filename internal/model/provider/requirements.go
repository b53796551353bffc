package provider

import (
	"cmp"
	_ "embed" // for requirements.yaml
	"maps"
	"slices"
	"strconv"
	"strings"
	"sync"

	"sigs.k8s.io/yaml"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

// Reader returns a part of an object by its path, nil if it is absent.
type Reader = func(path ...string) any

// requirementsFile is requirements.yaml: what a new machine needs besides its templates.
type requirementsFile struct {
	Content []contentSource `json:"content"`
	// Surges are by the kind of a control plane, and Claims by that of a machine template.
	Surges map[string]Surge  `json:"surges"`
	Claims map[string]Claims `json:"claims"`
}

// contentSource says which Secrets and ConfigMaps the bootstrap data of some kinds is made from.
type contentSource struct {
	// Kinds maps each kind to the field at which its references start, if any.
	Kinds      map[string]string `json:"kinds"`
	References []struct {
		// Field is a name, or a map with a name and perhaps a key and a namespace.
		Field string `json:"field"`
		Kind  string `json:"kind"`
		// Keys are those that the provider requires, where the reference names none.
		Keys []string `json:"keys"`
	} `json:"references"`
}

// Surge says how a control plane can be made to delete an old machine before it creates a new one.
type Surge struct {
	// Fields are the same setting in several API versions. There are none if it always creates first.
	Fields []string `json:"fields"`
	Value  string   `json:"value"`
}

// Claims says what each machine of a template takes from a limited stock.
type Claims struct {
	// HostSelector is the field that selects hosts, which are of HostKind. Without it, a machine needs none.
	HostSelector string `json:"hostSelector"`
	HostKind     string `json:"hostKind"`
	// Addresses are references to IP pools. A bare name, or one without a kind, means an IPPool of Metal3.
	Addresses []string `json:"addresses"`
	// Via names another object of the same API group, which has the Addresses.
	Via struct {
		Field string `json:"field"`
		Kind  string `json:"kind"`
	} `json:"via"`
	// OncePerPool is true if several references to a pool share one address.
	OncePerPool bool `json:"oncePerPool"`
	// OfCluster are IP pools that the provider makes from the Cluster's infrastructure. Each machine takes one address.
	OfCluster []ClusterAddresses `json:"ofCluster"`
}

// ClusterAddresses is a field of an infrastructure cluster that has the spec of an InClusterIPPool.
type ClusterAddresses struct {
	Kind  string `json:"kind"`
	Field string `json:"field"`
	// Suffix follows the name of the infrastructure cluster in that of the pool.
	Suffix string `json:"suffix"`
	// Unless is a field with which machines may use other pools.
	Unless string `json:"unless"`
}

//go:embed requirements.yaml
var requirementsText []byte

var requirements = sync.OnceValue(func() (file requirementsFile) {
	if err := yaml.UnmarshalStrict(requirementsText, &file); err != nil {
		panic(err) // the file is embedded, and the tests load it
	}
	return file
})

// ContentReference is a Secret or ConfigMap, or one of its keys, that bootstrap data is made from.
type ContentReference struct {
	// Namespace is empty for that of the pool, and Key if any content will do.
	Kind, Namespace, Name, Key string
	// Field is the path of the reference.
	Field string
}

// ContentReferences lists what an object of a pool reads.
func ContentReferences(kind string, read Reader) []ContentReference {
	var out []ContentReference
	for _, source := range requirements().Content {
		root, described := source.Kinds[kind]
		if !described {
			continue
		}

		start := joinFields(SpecOf(kind), root)
		for _, reference := range source.References {
			for _, found := range valuesAt(read, joinFields(start, reference.Field)) {
				ref := ContentReference{Kind: reference.Kind, Namespace: text(found.value, "namespace"), Name: found.name(), Field: found.field}
				if ref.Name == "" {
					continue
				}

				keys := reference.Keys
				if len(keys) == 0 {
					keys = []string{text(found.value, "key")}
				}
				for _, key := range keys {
					ref.Key = key
					out = append(out, ref)
				}
			}
		}
	}
	return out
}

// ContentReferencesOf is ContentReferences for a manifest.
func ContentReferencesOf(o *model.Object) []ContentReference {
	return ContentReferences(o.Kind, func(path ...string) any {
		data, _ := o.Find(path...).Plain() // admission reports what cannot be read
		return data
	})
}

// Holder names the Secret or ConfigMap for a pool in a namespace.
func (r ContentReference) Holder(namespace string) model.Reference {
	return model.Reference{GroupKind: model.GroupKind{Kind: r.Kind}, Namespace: cmp.Or(r.Namespace, namespace), Name: r.Name}
}

// SurgeOf describes the rollout of a control plane.
func SurgeOf(kind string) (_ Surge, described bool) {
	surge, described := requirements().Surges[kind]
	return surge, described
}

// Setting is what to write, as in "maxSurge: 0". It is empty if there is no such setting.
func (s Surge) Setting() string {
	if len(s.Fields) == 0 {
		return ""
	}
	steps := split(s.Fields[0])
	return steps[len(steps)-1] + ": " + s.Value
}

// ClaimsOf describes a machine template whose machines may take hosts or addresses.
func ClaimsOf(kind string) (_ Claims, described bool) {
	claims, described := requirements().Claims[kind]
	return claims, described
}

// DefinesAddresses reports whether a kind of infrastructure cluster has IP pools in its spec.
func DefinesAddresses(kind string) bool {
	for _, claims := range requirements().Claims {
		if slices.ContainsFunc(claims.OfCluster, func(a ClusterAddresses) bool { return a.Kind == kind }) {
			return true
		}
	}
	return false
}

// PoolReference names an IP pool. Kind is empty for an IPPool of Metal3.
type PoolReference struct{ Kind, Name string }

// PoolReferences has an entry for each address that a machine takes. read is that of the template,
// or of the object that Via names.
func (c Claims) PoolReferences(read Reader) []PoolReference {
	spec := "spec.template.spec"
	if c.Via.Kind != "" {
		spec = "spec" // a Metal3DataTemplate is no template in the sense of Cluster API
	}

	var out []PoolReference
	for _, field := range c.Addresses {
		for _, found := range valuesAt(read, spec+"."+field) {
			ref := PoolReference{Kind: text(found.value, "kind"), Name: found.name()}
			if ref.Kind == "IPPool" {
				ref.Kind = ""
			}
			if ref.Name == "" || c.OncePerPool && slices.Contains(out, ref) {
				continue
			}
			out = append(out, ref)
		}
	}
	return out
}

// located is a value with the path at which it was found.
type located struct {
	field string
	value any
}

// name reads a reference that is a name, or a map with one.
func (l located) name() string {
	if name, ok := l.value.(string); ok {
		return name
	}
	return text(l.value, "name")
}

// valuesAt finds a field in which "*" stands for any key or list item.
func valuesAt(read Reader, field string) []located {
	// Only the part before the first "*" is decoded.
	fixed, _, _ := strings.Cut(field, ".*")
	start := split(fixed)
	var at path
	for _, name := range start {
		at = append(at, step{name: name})
	}
	return descend(read(start...), at, split(field)[len(start):])
}

func descend(v any, at path, rest []string) []located {
	switch {
	case v == nil:
		return nil
	case len(rest) == 0:
		return []located{{field: at.below(""), value: v}}
	}

	fields, _ := v.(Object)
	if rest[0] != "*" {
		return descend(fields[rest[0]], at.with(step{name: rest[0]}), rest[1:])
	}

	var out []located
	items, _ := v.([]any)
	for i, item := range items {
		out = append(out, descend(item, at.with(step{name: strconv.Itoa(i), index: true}), rest[1:])...)
	}
	for _, key := range slices.Sorted(maps.Keys(fields)) {
		out = append(out, descend(fields[key], at.with(step{name: key}), rest[1:])...)
	}
	return out
}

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
	// Surges is keyed by the kind of a control plane, and Claims by the kind of a machine template.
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

// Claims says which hosts and IP addresses each machine of a template needs.
type Claims struct {
	// HostSelector is the field that selects hosts, which are of HostKind. Without it, a machine needs none.
	HostSelector string `json:"hostSelector"`
	HostKind     string `json:"hostKind"`
	// Addresses are references to IP pools. A bare name, or one without a kind, means an IPPool of Metal3.
	Addresses []string `json:"addresses"`
	// Via is a field that names another object of the same API group. Addresses are then fields of that object.
	Via struct {
		Field string `json:"field"`
		Kind  string `json:"kind"`
	} `json:"via"`
	// OncePerPool is true if several references to a pool share one address.
	OncePerPool bool `json:"oncePerPool"`
	// ClusterPools are IP pools that the provider makes from the Cluster's infrastructure. Each machine takes one address.
	ClusterPools []ClusterAddresses `json:"ofCluster"`
}

// ClusterAddresses is a field of an infrastructure cluster that has the spec of an InClusterIPPool.
type ClusterAddresses struct {
	Kind  string `json:"kind"`
	Field string `json:"field"`
	// Suffix is appended to the infrastructure cluster's name to give the IP pool's name.
	Suffix string `json:"suffix"`
	// Unless is a field that, if set, lets machines use other IP pools, so that this one is not counted.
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
	// An empty Namespace means the pool's namespace. An empty Key means that any content will do.
	Kind, Namespace, Name, Key string
	// Field is the path of the reference.
	Field string
}

// ContentReferences lists the Secrets and ConfigMaps that a bootstrap configuration or control plane refers to.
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
				ref := ContentReference{Kind: reference.Kind, Namespace: stringAt(found.value, "namespace"), Name: found.name(), Field: found.field}
				if ref.Name == "" {
					continue
				}

				keys := reference.Keys
				if len(keys) == 0 {
					keys = []string{stringAt(found.value, "key")}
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

// Holder returns a reference to the Secret or ConfigMap, for a pool in the given namespace.
func (r ContentReference) Holder(namespace string) model.Reference {
	return model.Reference{GroupKind: model.GroupKind{Kind: r.Kind}, Namespace: cmp.Or(r.Namespace, namespace), Name: r.Name}
}

// SurgeOf returns the surge setting of a control plane kind.
func SurgeOf(kind string) (_ Surge, described bool) {
	surge, described := requirements().Surges[kind]
	return surge, described
}

// Setting returns the setting as a user writes it, such as "maxSurge: 0". It is empty if there is no
// such setting.
func (s Surge) Setting() string {
	if len(s.Fields) == 0 {
		return ""
	}
	steps := splitField(s.Fields[0])
	return steps[len(steps)-1] + ": " + s.Value
}

// ClaimsOf returns the hosts and IP addresses that the machines of a template kind need.
func ClaimsOf(kind string) (_ Claims, described bool) {
	claims, described := requirements().Claims[kind]
	return claims, described
}

// DefinesAddresses reports whether a kind of infrastructure cluster has IP pools in its spec.
func DefinesAddresses(kind string) bool {
	for _, claims := range requirements().Claims {
		if slices.ContainsFunc(claims.ClusterPools, func(a ClusterAddresses) bool { return a.Kind == kind }) {
			return true
		}
	}
	return false
}

// PoolReference names an IP pool. Kind is empty for an IPPool of Metal3.
type PoolReference struct{ Kind, Name string }

// PoolReferences returns the IP pool of each address that a machine takes. read reads the template, or
// the object that Via names.
func (c Claims) PoolReferences(read Reader) []PoolReference {
	spec := "spec.template.spec"
	if c.Via.Kind != "" {
		spec = "spec" // a Metal3DataTemplate is no template in the sense of Cluster API
	}

	var out []PoolReference
	for _, field := range c.Addresses {
		for _, found := range valuesAt(read, spec+"."+field) {
			ref := PoolReference{Kind: stringAt(found.value, "kind"), Name: found.name()}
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

// fieldValue is a value with the path at which it was found.
type fieldValue struct {
	field string
	value any
}

// name returns the name in a reference, which is either a string or a map with a name.
func (v fieldValue) name() string {
	if name, ok := v.value.(string); ok {
		return name
	}
	return stringAt(v.value, "name")
}

// valuesAt returns all values at a field path in which "*" stands for any key or list item.
func valuesAt(read Reader, field string) []fieldValue {
	// Only the part before the first "*" is decoded.
	fixed, _, _ := strings.Cut(field, ".*")
	start := splitField(fixed)
	var at path
	for _, name := range start {
		at = append(at, step{name: name})
	}
	return descend(read(start...), at, splitField(field)[len(start):])
}

// descend follows the remaining keys from v, which is the value at the path at.
func descend(v any, at path, remaining []string) []fieldValue {
	switch {
	case v == nil:
		return nil
	case len(remaining) == 0:
		return []fieldValue{{field: at.format(""), value: v}}
	}

	fields, _ := v.(Object)
	if remaining[0] != "*" {
		return descend(fields[remaining[0]], at.with(step{name: remaining[0]}), remaining[1:])
	}

	var out []fieldValue
	items, _ := v.([]any)
	for i, item := range items {
		out = append(out, descend(item, at.with(step{name: strconv.Itoa(i), isIndex: true}), remaining[1:])...)
	}
	for _, key := range slices.Sorted(maps.Keys(fields)) {
		out = append(out, descend(fields[key], at.with(step{name: key}), remaining[1:])...)
	}
	return out
}

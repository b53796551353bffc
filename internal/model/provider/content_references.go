package provider

import (
	"cmp"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

// ContentReference is a Secret or ConfigMap, or one of its keys, that bootstrap data is made from.
type ContentReference struct {
	// An empty Namespace means the pool's namespace. An empty Key means that any content will do.
	Kind, Namespace, Name, Key string
	// Field is the path of the reference.
	Field string
}

// ContentReferences lists the Secrets and ConfigMaps that a bootstrap configuration or control plane refers to.
// While one is missing, new machines get no bootstrap data. requirements.yaml lists the fields to search,
// such as files.*.contentFrom.secret.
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

				// Either the provider requires fixed keys, or the reference may name one.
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
	return ContentReferences(o.Kind, manifestReader(o))
}

func manifestReader(o *model.Object) Reader {
	return func(path ...string) any {
		data, _ := o.Find(path...).Plain() // admission reports what cannot be read
		return data
	}
}

// userDataKey is the key of a bootstrap data Secret in Cluster API's contract.
const userDataKey = "value"

// FollowedContent lists the keys of Secrets whose edit replaces the instances of a MachinePool, because its provider
// treats new user data like an edit of the bootstrap configuration. infrastructure and config are the objects that
// the pool refers to, or nil if they are not known.
func FollowedContent(pool, infrastructure, config *model.Object) []ContentReference {
	if infrastructure == nil {
		return nil
	}
	var refs []ContentReference
	switch {
	case config != nil:
		refs = ContentReferencesOf(config)
	case !pool.Find("spec", "template", "spec", "bootstrap", "configRef").Exists(): // Otherwise, the Secret is generated.
		refs = ContentReferencesOf(pool)
	}
	if len(refs) == 0 {
		return nil
	}

	spec, _ := infrastructure.Find("spec").Plain() // admission reports what cannot be read
	if !MachinePool(infrastructure.Group(), infrastructure.Kind).FollowsBootstrapConfig(Object{"spec": spec}) {
		return nil
	}
	for i := range refs {
		refs[i].Key = cmp.Or(refs[i].Key, userDataKey)
	}
	return refs
}

// Holder returns a reference to the Secret or ConfigMap, for a pool in the given namespace.
func (r ContentReference) Holder(namespace string) model.Reference {
	return model.Reference{GroupKind: model.GroupKind{Kind: r.Kind}, Namespace: cmp.Or(r.Namespace, namespace), Name: r.Name}
}

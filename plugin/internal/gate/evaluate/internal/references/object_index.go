package references

import (
	"cmp"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/evaluate/internal/management"
)

// objectIndex finds objects on one side of a change that a reference may mean, although none has its exact name.
type objectIndex struct {
	// named has the objects by kind and name, in any namespace.
	named map[kinds.Link][]*model.Object
	// kindsWithUnknownNames have an object whose name has a variable without a value.
	kindsWithUnknownNames map[model.GroupKind]bool
	// embedded are the manifests inside other objects.
	embedded []kinds.Link
}

func newObjectIndex(side *model.Snapshot) *objectIndex {
	index := &objectIndex{named: map[kinds.Link][]*model.Object{}, kindsWithUnknownNames: map[model.GroupKind]bool{}}
	if side == nil {
		return index
	}

	for _, o := range side.All() {
		link := linkTo(o.Reference())
		index.named[link] = append(index.named[link], o)
		if model.ContainsVariable(o.Name) {
			index.kindsWithUnknownNames[o.GroupKind()] = true
		}
		if !kinds.IsMachineAPIGroup(o.Group()) {
			index.embedded = append(index.embedded, kinds.EmbeddedManifests(o)...)
		}
	}
	return index
}

func linkTo(ref model.Reference) kinds.Link {
	return kinds.Link{Group: ref.Group, Kind: ref.Kind, Name: ref.Name}
}

func (index *objectIndex) embeds(ref model.Reference) bool {
	return slices.ContainsFunc(index.embedded, func(link kinds.Link) bool { return link.Names(ref) })
}

// mayContain reports whether an object may turn out to be the one that from refers to, once variables
// have values and manifests have namespaces.
func (index *objectIndex) mayContain(from *model.Object, ref model.Reference) bool {
	if index.kindsWithUnknownNames[ref.GroupKind] {
		return true
	}

	sameName := index.named[linkTo(ref)]
	if hasUnknownNamespace(from) {
		return len(sameName) > 0
	}
	return slices.ContainsFunc(sameName, hasUnknownNamespace)
}

func hasUnknownNamespace(o *model.Object) bool {
	return !o.Find("metadata", "namespace").Exists() || model.ContainsVariable(o.Namespace)
}

// unusedObjects are the new objects that nothing refers to, from which a typo in a reference is
// guessed. Each is listed four times: without its group, kind, namespace or name.
type unusedObjects map[partialKey]*model.Object

// partialKey is a role with a reference that lacks one element.
type partialKey struct {
	role kinds.Role
	model.Reference
}

func partialKeys(role kinds.Role, ref model.Reference) []partialKey {
	// Keep the first label of the group: a bootstrap template often has the name of the machine
	// template, but cannot replace it.
	family, _, _ := strings.Cut(ref.Group, ".")
	return []partialKey{
		{role, model.Reference{GroupKind: model.GroupKind{Kind: ref.Kind}, Namespace: ref.Namespace, Name: ref.Name}},
		{role, model.Reference{GroupKind: model.GroupKind{Group: family}, Namespace: ref.Namespace, Name: ref.Name}},
		{role, model.Reference{GroupKind: ref.GroupKind, Name: ref.Name}},
		{role, model.Reference{GroupKind: ref.GroupKind, Namespace: ref.Namespace}},
	}
}

func findUnused(mgmt management.Cluster) unusedObjects {
	used := kinds.NewRequired(kinds.ObjectsWithParts(mgmt.Desired))
	out := unusedObjects{}
	for _, o := range mgmt.Desired.All() {
		ref := o.Reference()
		if used.Has(ref) || !mgmt.IsNew(ref) {
			continue
		}
		for _, key := range partialKeys(kinds.RoleOfPart(ref.GroupKind), ref) {
			out[key] = cmp.Or(out[key], o)
		}
	}
	return out
}

// findSimilar returns an object whose reference differs from that of part in one element, or nil.
func (u unusedObjects) findSimilar(part kinds.Part) *model.Object {
	for _, key := range partialKeys(part.Role, part.Reference) {
		if o := u[key]; o != nil {
			return o
		}
	}
	return nil
}

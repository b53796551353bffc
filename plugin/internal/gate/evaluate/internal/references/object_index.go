package references

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
)

// objectIndex finds objects of a snapshot that a reference may mean, although none has its exact name.
type objectIndex struct {
	// named has the objects by kind and name, in any namespace.
	named map[kinds.Link][]*model.Object
	// kindsWithUnknownNames have an object whose name has a variable without a value.
	kindsWithUnknownNames map[model.GroupKind]bool
	// embedded are the manifests inside other objects.
	embedded []kinds.Link
}

func newObjectIndex(state *model.Snapshot) *objectIndex {
	index := &objectIndex{named: map[kinds.Link][]*model.Object{}, kindsWithUnknownNames: map[model.GroupKind]bool{}}
	if state == nil {
		return index
	}

	for _, o := range state.All() {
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

// mayContain reports whether an object may turn out to be the one that referrer names, once variables
// have values and manifests have namespaces.
func (index *objectIndex) mayContain(referrer *model.Object, ref model.Reference) bool {
	if index.kindsWithUnknownNames[ref.GroupKind] {
		return true
	}

	sameName := index.named[linkTo(ref)]
	if hasUnknownNamespace(referrer) {
		return len(sameName) > 0
	}
	return slices.ContainsFunc(sameName, hasUnknownNamespace)
}

func hasUnknownNamespace(o *model.Object) bool {
	return !o.Find("metadata", "namespace").Exists() || model.ContainsVariable(o.Namespace)
}

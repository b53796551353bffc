package references

import (
	"cmp"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/evaluate/internal/scope"
)

// holdings are the ways in which one side may have an object that it lacks under its exact name.
type holdings struct {
	// named has the objects by kind and name, in any namespace.
	named map[kinds.Link][]*model.Object
	// openNames are the kinds with an object whose name has a variable without a value.
	openNames map[model.GroupKind]bool
	// embedded are the manifests in wrappers.
	embedded []kinds.Link
}

// newHoldings reads a side, which may be nil.
func newHoldings(side *model.Snapshot) *holdings {
	h := &holdings{named: map[kinds.Link][]*model.Object{}, openNames: map[model.GroupKind]bool{}}
	if side == nil {
		return h
	}

	for _, o := range side.All() {
		link := linkTo(o.Reference())
		h.named[link] = append(h.named[link], o)
		if model.HoldsPlaceholder(o.Name) {
			h.openNames[o.GroupKind()] = true
		}
		if !kinds.InAPI(o.Group()) {
			h.embedded = append(h.embedded, kinds.Embedded(o)...)
		}
	}
	return h
}

func linkTo(ref model.Reference) kinds.Link {
	return kinds.Link{Group: ref.Group, Kind: ref.Kind, Name: ref.Name}
}

func (h *holdings) embeds(ref model.Reference) bool {
	return slices.ContainsFunc(h.embedded, func(link kinds.Link) bool { return link.Names(ref) })
}

// mayHold reports whether an object may turn out to be the one that from refers to, once
// variables have values and manifests have namespaces.
func (h *holdings) mayHold(from *model.Object, ref model.Reference) bool {
	if h.openNames[ref.GroupKind] {
		return true
	}

	namesakes := h.named[linkTo(ref)]
	if hasOpenNamespace(from) {
		return len(namesakes) > 0
	}
	return slices.ContainsFunc(namesakes, hasOpenNamespace)
}

func hasOpenNamespace(o *model.Object) bool {
	return !o.Find("metadata", "namespace").Exists() || model.HoldsPlaceholder(o.Namespace)
}

// unusedObjects are the new objects that nothing refers to. Each is listed without its
// group, without its kind, without its namespace and without its name.
type unusedObjects map[likeness]*model.Object

// likeness is a role with a reference that lacks one element.
type likeness struct {
	role kinds.Role
	model.Reference
}

func likenesses(role kinds.Role, ref model.Reference) []likeness {
	// A bootstrap template often has the name of the machine template, and cannot replace it.
	family, _, _ := strings.Cut(ref.Group, ".")
	return []likeness{
		{role, model.Reference{GroupKind: model.GroupKind{Kind: ref.Kind}, Namespace: ref.Namespace, Name: ref.Name}},
		{role, model.Reference{GroupKind: model.GroupKind{Group: family}, Namespace: ref.Namespace, Name: ref.Name}},
		{role, model.Reference{GroupKind: ref.GroupKind, Name: ref.Name}},
		{role, model.Reference{GroupKind: ref.GroupKind, Namespace: ref.Namespace}},
	}
}

func findUnused(sides scope.Sides) unusedObjects {
	used := kinds.NewRequired(kinds.Referrers(sides.Desired))
	out := unusedObjects{}
	for _, o := range sides.Desired.All() {
		ref := o.Reference()
		if used.Has(ref) || !sides.IsNew(ref) {
			continue
		}
		for _, key := range likenesses(kinds.RoleOfPart(ref.GroupKind), ref) {
			out[key] = cmp.Or(out[key], o)
		}
	}
	return out
}

// like finds an object that differs from a part in one element, nil if there is none.
func (u unusedObjects) like(part kinds.Part) *model.Object {
	for _, key := range likenesses(part.Role, part.Reference) {
		if o := u[key]; o != nil {
			return o
		}
	}
	return nil
}

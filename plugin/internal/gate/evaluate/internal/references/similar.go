package references

import (
	"cmp"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/evaluate/internal/management"
)

// unusedObjects are the new objects that nothing refers to. If a pool names a missing template, and the change
// adds one that differs only in its group, kind, namespace or name, that is probably a typo. To find it with
// a lookup, each object is listed under four keys, each without one of those elements.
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

package render

import (
	"slices"
	"sync"

	"k8s.io/client-go/kubernetes/scheme"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
)

// AnyCustomKind is a link that matches every kind of the setting machineKinds, but no object by name.
var AnyCustomKind = kinds.Link{Name: ComputedName}

// IsUnknownCustomKind reports whether a kind is a custom resource that this program does not know. Only
// the setting machineKinds can relate it to machines.
func IsUnknownCustomKind(gk model.GroupKind) bool {
	switch {
	case kinds.RoleOf(gk) != kinds.Unrelated, manifest.ContentOf(gk) != 0:
		return false
	case gk == model.CRDKind, BuiltInGroup(gk.Group), BuiltInKind(gk.Kind):
		return false
	}
	return true
}

var builtInKinds = sync.OnceValue(func() (all []model.GroupKind) {
	for gvk := range scheme.Scheme.AllKnownTypes() {
		if !kinds.IsMachineAPIGroup(gvk.Group) {
			all = append(all, model.GroupKind{Group: gvk.Group, Kind: gvk.Kind})
		}
	}
	return all
})

// BuiltInKind reports whether Kubernetes itself has a kind of that name.
func BuiltInKind(kind string) bool {
	return slices.ContainsFunc(builtInKinds(), func(gk model.GroupKind) bool { return gk.Kind == kind })
}

// BuiltInGroup reports whether an API group is one of Kubernetes itself.
func BuiltInGroup(group string) bool {
	return slices.ContainsFunc(builtInKinds(), func(gk model.GroupKind) bool { return gk.Group == group })
}

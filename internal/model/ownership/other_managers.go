package ownership

import (
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

// LeftToOtherManagers returns the paths of the fields that a manifest omits, and that stay because another
// manager owns them. With server-side apply, an installer may own a pool's class, and Flux only its size:
//
//	machineDeployments: [{name: web, replicas: 5}]
//
// List items are found by their keys, so the paths have the indexes of the manifest.
func LeftToOtherManagers(stored, manifest *model.Object) []string {
	if ServerSideManager(stored) == "" {
		return nil // A client-side apply replaces each list, whoever owns its items.
	}

	managers := stored.Find("metadata", "managedFields").Items()
	own := appliers(managers)
	var owners fieldOwners
	for _, m := range managers {
		isApplier := slices.ContainsFunc(own, func(applier model.Value) bool { return applier.Path() == m.Path() })
		if !isApplier && m.Find("apiVersion").Text() == manifest.APIVersion {
			owners.others = append(owners.others, m.Find("fieldsV1"))
		}
	}
	return owners.field("spec").omittedFrom(manifest.Find("spec"))
}

// omittedFrom returns the paths of the other managers' fields that are absent at or below v.
func (o fieldOwners) omittedFrom(v model.Value) []string {
	var out []string
	for _, set := range o.others {
		for member := range set.Fields() {
			if key, isField := strings.CutPrefix(member, "f:"); isField && !v.Find(key).Present() {
				out = append(out, v.Get(key).Path())
			}
		}
	}
	for key, field := range v.Fields() {
		out = append(out, o.field(key).omittedFrom(field)...)
	}
	for _, item := range v.Items() {
		out = append(out, o.item(item).omittedFrom(item)...)
	}
	return out
}

package live

import (
	"context"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/source"
)

// A cluster lists a MachineDeployment as v1beta2, even if its manifest is v1beta1. The two versions name many fields
// differently, and only the cluster's webhooks can convert every kind. So such an object is read a second time.
// Listing its kind as v1beta1 in the first place would be wrong for a pool beside it that is already migrated.

// apiVersionsOf returns the API version of each kind's first manifest. An object that is read by name is
// requested in that version, so that most need no second read.
func apiVersionsOf(desired *model.Snapshot) map[model.GroupKind]string {
	versions := map[model.GroupKind]string{}
	for _, gk := range desired.Kinds() {
		versions[gk] = desired.List(gk, "")[0].Version()
	}
	return versions
}

// readInManifestVersions reads the objects again that stored has in another API version than their manifests.
// listings are the requests with which stored was listed.
//
// It leaves out an object whose second read fails, as it does while a conversion webhook is down. The gate then
// compares the first reading, and its report says so.
func readInManifestVersions(ctx context.Context, c *source.Cluster, desired, stored *model.Snapshot, listings []source.Listing) []*model.Object {
	differing := lists.Filter(desired.All(), func(o *model.Object) bool {
		old, exists := stored.Get(o.GroupKind(), o.Namespace, o.Name)
		return exists && old.APIVersion != o.APIVersion
	})

	var converted []*model.Object
	versionAndKind := func(o *model.Object) [2]string { return [2]string{o.APIVersion, o.Kind} }
	for _, manifests := range lists.GroupBy(differing, versionAndKind) {
		found := readAgain(ctx, c, manifests, listings)
		converted = append(converted, lists.FilterMap(manifests, func(o *model.Object) (*model.Object, bool) {
			again, exists := found.Get(o.GroupKind(), o.Namespace, o.Name)
			return again, exists && again.APIVersion == o.APIVersion
		})...)
	}
	return converted
}

// readAgain reads the objects of manifests that have one kind and API version. It repeats the listing of that kind
// if there was one, because a role may permit only list, or only get.
func readAgain(ctx context.Context, c *source.Cluster, manifests []*model.Object, listings []source.Listing) *model.Snapshot {
	gk, version := manifests[0].GroupKind(), manifests[0].Version()

	isOfKind := func(l source.Listing) bool {
		return l.Group == gk.Group && (l.Kind == gk.Kind || l.Matches != nil && l.Matches(gk.Kind))
	}
	if i := slices.IndexFunc(listings, isOfKind); i >= 0 {
		resource := listings[i].Resource
		resource.Prefer, resource.Matches = version, func(kind string) bool { return kind == gk.Kind }
		namespaces := lists.Map(manifests, func(o *model.Object) string { return o.Namespace })
		// One object that cannot be converted fails the whole list, so the others are then read by name.
		if reading, err := c.List(ctx, []source.Listing{baseListing(resource, namespaces, false)}); err == nil && len(reading.Objects(gk)) > 0 {
			return reading.Snapshot()
		}
	}

	inVersion := *c
	inVersion.Versions = map[model.GroupKind]string{gk: version}
	reading, err := inVersion.FollowAll(ctx, lists.Map(manifests, (*model.Object).Reference), "")
	if err != nil {
		return model.NewBuilder().Snapshot()
	}
	return reading.Snapshot()
}

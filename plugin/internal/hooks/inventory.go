package hooks

import (
	"cmp"
	"context"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/conditions"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wellknown"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/inventory"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// inventoryOwner is a live Kustomization, HelmRelease, Application or ApplicationSet, with the inventory of the
// objects that it applied.
type inventoryOwner struct {
	*model.Object
	parent    *inventoryOwner
	inventory []model.Reference
	// isNotUpgraded is true for a HelmRelease that this sync leaves as it is.
	isNotUpgraded bool
}

// readInventoryOwners returns root and, recursively, the owners in its inventory for which follow is true.
// Parents come before their children.
func readInventoryOwners(ctx context.Context, read Reader, root *model.Object, follow func(model.Reference) bool) (owners []*inventoryOwner, err error) {
	owners = []*inventoryOwner{{Object: root}}
	seen := map[model.Reference]bool{root.Reference(): true}
	for i := 0; i < len(owners); i++ {
		parent := owners[i]
		if parent.inventory, err = inventory.Entries(parent.Object); err != nil {
			return nil, err
		}
		for _, ref := range parent.inventory {
			if seen[ref] || !follow(ref) {
				continue
			}
			seen[ref] = true
			child, err := read(ctx, ref)
			if err != nil {
				return nil, err
			}
			if child != nil && !appliesToOtherCluster(child) {
				owners = append(owners, &inventoryOwner{Object: child, parent: parent})
			}
		}
	}
	return owners, nil
}

// appliesToOtherCluster reports whether an owner applies its objects to another cluster.
func appliesToOtherCluster(o *model.Object) bool {
	destination := cmp.Or(o.Get("spec", "destination", "name").Text(), o.Get("spec", "destination", "server").Text(), "in-cluster")
	return o.Get("spec", "kubeConfig").Exists() || destination != "in-cluster" && !strings.HasPrefix(destination, "https://kubernetes.default.svc")
}

// hasInstalled reports whether helm-controller labelled an object as part of this release. Older
// versions of it keep no inventory. Objects that Cluster API creates are excluded, because they inherit
// the labels.
func (o *inventoryOwner) hasInstalled(object *model.Object) bool {
	releaseNamespace, _ := object.Label(wellknown.FluxHelmGroup + "/namespace")
	releaseName, _ := object.Label(wellknown.FluxHelmGroup + "/name")
	isOfRelease := o.Group() == wellknown.FluxHelmGroup && o.Namespace == releaseNamespace && o.Name == releaseName
	return isOfRelease && !isCreatedByClusterAPI(object)
}

func isCreatedByClusterAPI(object *model.Object) bool {
	return inventory.IsOfTopology(object) || object.Kind == "MachineSet"
}

// noLongerOwns reports whether an object of the inventory is already being deleted, or was adopted by
// another Kustomization. Flux does not prune an adopted object.
func (o *inventoryOwner) noLongerOwns(object *model.Object) bool {
	current, labelled := AppliedBy(object)
	adopted := o.Group() == wellknown.FluxKustomizeGroup && labelled && current != o.Reference()
	return conditions.IsDeleting(object) || adopted
}

// WithDescendants returns a live Kustomization, and then the Kustomizations and HelmReleases that it
// applies, recursively. For an Application, the descendants are Applications and ApplicationSets.
func WithDescendants(ctx context.Context, read Reader, root *model.Object) ([]*model.Object, error) {
	follow := isKustomizationOrHelmRelease
	if root.GroupKind() == manifest.Application {
		follow = isApplicationOrSet
	}
	owners, err := readInventoryOwners(ctx, read, root, follow)
	return lists.Map(owners, func(o *inventoryOwner) *model.Object { return o.Object }), err
}

func isApplicationOrSet(ref model.Reference) bool {
	return ref.GroupKind == manifest.Application || ref.GroupKind == manifest.ApplicationSet
}

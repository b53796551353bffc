package hooks

import (
	"cmp"
	"context"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/inventory"
)

// topologyOwned labels the objects that Cluster API generates from a Cluster.
const topologyOwned = "topology.cluster.x-k8s.io/owned"

// owner is a live Kustomization, HelmRelease, Application or ApplicationSet.
type owner struct {
	*model.Object
	parent    *owner
	inventory []model.Reference
	// idle is true if the sync leaves its objects alone.
	idle bool
}

// readOwners returns root and the owners below it that follow selects, parents first.
func readOwners(ctx context.Context, read Reader, root *model.Object, follow func(model.Reference) bool) (owners []*owner, err error) {
	owners = []*owner{{Object: root}}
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
			if child != nil && !isRemote(child) {
				owners = append(owners, &owner{Object: child, parent: parent})
			}
		}
	}
	return owners, nil
}

// isRemote reports whether an owner applies its objects to another cluster.
func isRemote(o *model.Object) bool {
	to := cmp.Or(o.Get("spec", "destination", "name").Text(), o.Get("spec", "destination", "server").Text(), "in-cluster")
	return o.Get("spec", "kubeConfig").Exists() || to != "in-cluster" && !strings.HasPrefix(to, "https://kubernetes.default.svc")
}

// installed reports whether helm-controller labelled an object as this release's. Older
// versions keep no inventory. Cluster API copies labels to the objects that it creates.
func (o *owner) installed(object *model.Object) bool {
	namespace, _ := object.Label(helmGroup + "/namespace")
	name, _ := object.Label(helmGroup + "/name")
	_, generated := object.Label(topologyOwned)
	return o.Group() == helmGroup && o.Namespace == namespace && o.Name == name && !generated && object.Kind != "MachineSet"
}

// lost reports whether an object of the inventory is already being deleted, or was
// adopted by another Kustomization, in which case Flux does not prune it.
func (o *owner) lost(object *model.Object) bool {
	current, labelled := AppliedBy(object)
	return object.Get("metadata", "deletionTimestamp").Exists() || o.Group() == kustomizeGroup && labelled && current != o.Reference()
}

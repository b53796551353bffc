package live

import (
	"context"
	"fmt"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/poolspec"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/apply"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/inventory"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/evidence"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/source"
)

// State is the state of a cluster that the desired manifests are compared with.
type State struct {
	*model.Snapshot
	// Missing are the refused reads that may hide a deletion.
	Missing []model.Problem
	// Unexamined are the removed objects whose content is needed and unknown.
	Unexamined []model.Reference
	// UnreadWrappers are the desired ManifestWorks and the like that embed no pool or release, and that the
	// role cannot read.
	UnreadWrappers []model.Reference
	// UneditedInputs marks the values and sources of HelmReleases that the cluster already has.
	UneditedInputs map[model.Reference]bool
	// NotEvaluated has notes that fail no check, such as that the cluster lacks Cluster API.
	NotEvaluated []model.NotEvaluated
}

// Units lists the Flux Kustomizations, HelmReleases and Argo CD Applications that apply the desired
// manifests. It is first called with nil, to decide what to list, and then again with the listed objects.
type Units func(cluster *model.Snapshot) []*render.Unit

// State reads the live counterparts of the desired objects, as Base does, and also what Flux or Argo CD
// would prune. Suppose that a commit deletes a MachineDeployment from the folder of a Kustomization. No
// manifest names it any more, so only the Kustomization's inventory and the pool's labels show the deletion.
func (conn *Connection) State(ctx context.Context, desired *model.Snapshot, units Units, settings inventory.Settings) (State, error) {
	var pruning pruneInventory
	var err error
	inManifests := units(nil)
	if listings := inventoryListings(desired, inManifests); len(listings) > 0 {
		if pruning, err = conn.readPruneInventory(ctx, listings, desired, units, settings); err != nil {
			return State{}, err
		}
	}
	live, err := conn.Base(ctx, WithAbsent(desired, pruning.pruned.Objects), settings.MachineKinds)
	if err != nil {
		return State{}, err
	}
	// Prefer the objects from Base, which has read them in the manifests' API version.
	live.Snapshot = WithAbsent(live.Snapshot, pruning.gitOpsObjects, pruning.pruned.Objects, pruning.pruned.OnlyNamed)
	live.Missing, live.Unexamined = pruning.forbiddenReads, pruning.pruned.Unexamined
	live.UneditedInputs, err = conn.uneditedInputs(ctx, desired, inManifests)
	return live, err
}

// uneditedInputs compares the values and OCI sources of HelmReleases with the cluster. It reads only those of
// releases with an autoscaled pool, which keeps its size unless the release is upgraded.
func (conn *Connection) uneditedInputs(ctx context.Context, desired *model.Snapshot, units []*render.Unit) (map[model.Reference]bool, error) {
	mayBeReset := func(o *render.Object) bool {
		size := poolspec.SizeOf(o.Object)
		return kinds.HasVerdict(o.GroupKind()) && size.Replicas.Exists() && (size.Autoscaled() || o.Kind == "MachinePool")
	}
	isComparable := func(ref model.Reference) bool {
		_, isDesired := desired.Get(ref.GroupKind, ref.Namespace, ref.Name)
		return isDesired && (ref.GroupKind == manifest.ConfigMap || ref.Kind == "OCIRepository")
	}
	var inputs []model.Reference
	for _, u := range units {
		if u.Kind == manifest.HelmRelease.Kind && slices.ContainsFunc(u.Objects, mayBeReset) {
			inputs = append(inputs, lists.Filter(u.LookedUpObjects, isComparable)...)
		}
	}
	if len(inputs) == 0 {
		return nil, nil
	}

	c, err := conn.Open()
	if err != nil {
		return nil, err
	}
	found, _, err := getOrListAll(ctx, c, lists.Distinct(inputs)) // What the role cannot read counts as edited.
	if err != nil {
		return nil, err
	}
	unedited := map[model.Reference]bool{}
	for _, stored := range found.All() {
		next, isDesired := desired.Get(stored.GroupKind(), stored.Namespace, stored.Name)
		unedited[stored.Reference()] = isDesired && apply.SameFluxInput(stored, next)
	}
	return unedited, nil
}

// pruneInventory is what the cluster shows about pruning.
type pruneInventory struct {
	// gitOpsObjects are the live Kustomizations, HelmReleases and Applications.
	gitOpsObjects []*model.Object
	// pruned are the objects that are no longer desired, and the pools that would be deleted with those.
	pruned         Pruned
	forbiddenReads []model.Problem
}

// readPruneInventory finds the objects that Flux or Argo CD once applied, and that are no longer desired.
func (conn *Connection) readPruneInventory(ctx context.Context, listings []source.Listing, desired *model.Snapshot, unitsOf Units, settings inventory.Settings) (pruneInventory, error) {
	c, err := conn.Open()
	if err != nil {
		return pruneInventory{}, err
	}
	reading, err := c.List(ctx, listings)
	if err != nil {
		return pruneInventory{}, err
	}
	listed := reading.Snapshot()
	const hasWholeCluster = false // An object that was not listed may still exist.
	found, err := inventory.Find(unitsOf(listed), listed, hasWholeCluster, settings)
	if err != nil {
		return pruneInventory{}, err
	}
	// The listing has only metadata or names, so read the pruned objects in full.
	removed := found.PruneCandidates(desired)
	removed = append(removed, lists.Map(inventory.CascadeDeleted(removed, found.PoolsOfOtherUnits), (*model.Object).Reference)...)
	pruned, err := ReadPruned(ctx, c, removed, desired, settings)
	if err != nil {
		return pruneInventory{}, err
	}

	forbidden := slices.Clone(pruned.Refused)
	for _, p := range listed.Problems() {
		if mayHideDeletion(p.Kind, found.PoolsOfOtherUnits) {
			forbidden = append(forbidden, p)
		} else if isGitOpsKind(p.Kind) {
			fmt.Fprintf(conn.log, "Only the labels of the pools are used to tell which pools would be pruned, because %s.\n", p.Message)
		}
	}
	for i := range forbidden {
		forbidden[i].Evidence = evidence.LiveRead
		forbidden[i].Message += ", so a deletion may go unnoticed"
	}
	return pruneInventory{gitOpsObjects: listed.Every(inventory.Kinds...), pruned: pruned, forbiddenReads: forbidden}, nil
}

func isGitOpsKind(kind model.GroupKind) bool { return slices.Contains(inventory.Kinds, kind) }

// inventoryListings requests the Flux or Argo CD objects, and the metadata of the pools in all
// namespaces, since a pruned pool may be in one that the manifests no longer have.
func inventoryListings(desired *model.Snapshot, units []*render.Unit) []source.Listing {
	var gitOpsGroups []string
	namespaces := lists.Map(desired.All(), func(o *model.Object) string { return o.Namespace })
	for _, u := range units {
		if !inventory.TracksItsObjects(u) {
			continue
		}
		gitOpsGroups = append(gitOpsGroups, u.Definition.Group())
		if u.Kind == manifest.Kustomization.Kind { // The change may have removed its last HelmRelease.
			gitOpsGroups = append(gitOpsGroups, manifest.HelmRelease.Group)
		}
	}
	if len(gitOpsGroups) == 0 {
		return nil
	}
	namespaces = lists.Filter(lists.SortedUnique(namespaces), func(name string) bool { return name != "" })
	var out []source.Listing
	listed := map[string]bool{}
	for _, r := range source.CheckResources() {
		isGitOps := slices.Contains(gitOpsGroups, r.Group)
		isPool := r.Name == "*" || kinds.HasVerdict(r.GroupKind()) || r.Kind == "MachineSet" // "*" is any control plane
		if !isGitOps && !isPool {
			continue
		}
		if !r.List || listed[r.String()] {
			continue
		}
		listed[r.String()] = true
		r.Metadata = isPool // The labels of a pool are enough.
		r.Primary = false   // A forbidden list is no error,
		r.Optional = true   // and neither is a missing CRD.
		// If the list across all namespaces is forbidden, those of the manifests are listed.
		out = append(out, source.Listing{Resource: r, Otherwise: namespaces})
	}
	return out
}

// mayHideDeletion reports whether a deleted pool may go unnoticed because listing a kind is forbidden.
// That is always so for clusters and pools. For a GitOps kind such as HelmRelease, it is so only if one of
// otherPools is labelled as part of a HelmRelease, which could be one that the change removes.
func mayHideDeletion(refused model.GroupKind, otherPools []*model.Object) bool {
	if !isGitOpsKind(refused) {
		return kinds.HasVerdict(refused)
	}
	return slices.ContainsFunc(otherPools, func(pool *model.Object) bool { return inventory.NamesUnitOf(pool, refused) })
}

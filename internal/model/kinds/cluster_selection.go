package kinds

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wellknown"
)

// With these kinds, Open Cluster Management decides which clusters the generators of an ApplicationSet find.
var (
	ManagedCluster           = model.GroupKind{Group: wellknown.OCMClusterGroup, Kind: "ManagedCluster"}
	ManagedClusterSet        = model.GroupKind{Group: wellknown.OCMClusterGroup, Kind: "ManagedClusterSet"}
	ManagedClusterSetBinding = model.GroupKind{Group: wellknown.OCMClusterGroup, Kind: "ManagedClusterSetBinding"}
	Placement                = model.GroupKind{Group: wellknown.OCMClusterGroup, Kind: "Placement"}
	PlacementDecision        = model.GroupKind{Group: wellknown.OCMClusterGroup, Kind: "PlacementDecision"}
	PlacementRule            = model.GroupKind{Group: wellknown.OCMAppsGroup, Kind: "PlacementRule"}
	GitOpsCluster            = model.GroupKind{Group: wellknown.OCMAppsGroup, Kind: "GitOpsCluster"}
)

// ClusterSelectionKinds lists the kinds above.
var ClusterSelectionKinds = []model.GroupKind{ManagedCluster, ManagedClusterSet, ManagedClusterSetBinding, Placement, PlacementDecision, PlacementRule, GitOpsCluster}

// SelectsClusters reports whether a kind is one of ClusterSelectionKinds.
func SelectsClusters(gk model.GroupKind) bool { return slices.Contains(ClusterSelectionKinds, gk) }

package kinds

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

const (
	ocmClusterGroup = "cluster.open-cluster-management.io"
	ocmAppsGroup    = "apps.open-cluster-management.io"
)

const (
	// PlacementLabel is on each PlacementDecision, and has the name of its Placement.
	PlacementLabel = ocmClusterGroup + "/placement"
	// ClusterSetLabel moves a ManagedCluster from the default ManagedClusterSet into another.
	ClusterSetLabel = ocmClusterGroup + "/clusterset"
)

// With these kinds, Open Cluster Management decides which clusters the generators of an ApplicationSet find.
var (
	ManagedCluster           = model.GroupKind{Group: ocmClusterGroup, Kind: "ManagedCluster"}
	ManagedClusterSet        = model.GroupKind{Group: ocmClusterGroup, Kind: "ManagedClusterSet"}
	ManagedClusterSetBinding = model.GroupKind{Group: ocmClusterGroup, Kind: "ManagedClusterSetBinding"}
	Placement                = model.GroupKind{Group: ocmClusterGroup, Kind: "Placement"}
	PlacementRule            = model.GroupKind{Group: ocmAppsGroup, Kind: "PlacementRule"}
	GitOpsCluster            = model.GroupKind{Group: ocmAppsGroup, Kind: "GitOpsCluster"}
)

// ClusterSelectionKinds lists the kinds above.
var ClusterSelectionKinds = []model.GroupKind{ManagedCluster, ManagedClusterSet, ManagedClusterSetBinding, Placement, PlacementRule, GitOpsCluster}

// SelectsClusters reports whether a kind is one of ClusterSelectionKinds.
func SelectsClusters(gk model.GroupKind) bool { return slices.Contains(ClusterSelectionKinds, gk) }

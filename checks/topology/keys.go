package topology

import (
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/poolspec"
)

// API groups.
const (
	clusterGroup   = "cluster.x-k8s.io"
	bootstrapGroup = "bootstrap.cluster.x-k8s.io"
)

// The kinds that a Change is built from. Control planes can have any kind, and are found by reference.
var (
	clusterKind   = model.GroupKind{Group: clusterGroup, Kind: "Cluster"}
	classKind     = model.GroupKind{Group: clusterGroup, Kind: "ClusterClass"}
	machineKind   = model.GroupKind{Group: clusterGroup, Kind: "Machine"}
	nodeKind      = model.GroupKind{Kind: "Node"}
	crdKind       = model.GroupKind{Group: "apiextensions.k8s.io", Kind: "CustomResourceDefinition"}
	extensionKind = model.GroupKind{Group: "runtime.cluster.x-k8s.io", Kind: "ExtensionConfig"}

	clusterctlProviderKind = model.GroupKind{Group: "clusterctl." + clusterGroup, Kind: "Provider"}
)

// Labels.
const (
	clusterLabel    = "cluster.x-k8s.io/cluster-name"
	ownedLabel      = "topology.cluster.x-k8s.io/owned"
	deploymentLabel = "topology.cluster.x-k8s.io/deployment-name"
	poolLabel       = "topology.cluster.x-k8s.io/pool-name"
)

// Annotations. Source: webhooks of Cluster API.
const (
	deferAnnotation         = "topology.cluster.x-k8s.io/defer-upgrade"
	holdAnnotation          = "topology.cluster.x-k8s.io/hold-upgrade-sequence"
	concurrencyAnnotation   = "topology.cluster.x-k8s.io/upgrade-concurrency"
	stepAnnotation          = "topology.internal.cluster.x-k8s.io/upgrade-step"
	hooksAnnotation         = "runtime.cluster.x-k8s.io/pending-hooks"
	skipVersionAnnotation   = "unsafe.topology.cluster.x-k8s.io/disable-update-version-check"
	skipClassAnnotation     = "unsafe.topology.cluster.x-k8s.io/disable-update-class-name-check"
	skipPreflightAnnotation = "machineset.cluster.x-k8s.io/skip-preflight-checks"
	pausedAnnotation        = poolspec.PausedAnnotation
	nodeClusterAnnotation   = "cluster.x-k8s.io/cluster-name"
	nodeNamespaceAnnotation = "cluster.x-k8s.io/cluster-namespace"

	// Everything below this prefix is written by controllers.
	internalPrefix = "topology.internal.cluster.x-k8s.io/"

	afterClusterUpgrade = "AfterClusterUpgrade"
)

// Needs reports whether objects of a kind can matter to Changes. Control planes can have any kind, so
// it accepts kinds named like one, the control plane groups, and infrastructure clusters.
func Needs(gk model.GroupKind) bool {
	switch gk {
	case clusterKind, classKind, machineKind, nodeKind, crdKind, extensionKind, clusterctlProviderKind, workerGroupKinds[MachineDeployment], workerGroupKinds[MachinePool]:
		return true
	}
	isInfraCluster := strings.HasPrefix(gk.Group, "infrastructure.") && strings.HasSuffix(gk.Kind, "Cluster")
	return isControlPlaneKind(gk) || strings.HasPrefix(gk.Group, "controlplane.") || isInfraCluster
}

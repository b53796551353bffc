package topology

import (
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wellknown"
)

// The kinds that a Change is built from. Control planes can have any kind, and are found by reference.
var (
	nodeKind      = model.GroupKind{Kind: "Node"}
	extensionKind = model.GroupKind{Group: wellknown.RuntimeGroup, Kind: "ExtensionConfig"}
)

// Annotations. Source: webhooks of Cluster API.
const (
	stepAnnotation          = "topology.internal.cluster.x-k8s.io/upgrade-step"
	hooksAnnotation         = "runtime.cluster.x-k8s.io/pending-hooks"
	skipVersionAnnotation   = "unsafe.topology.cluster.x-k8s.io/disable-update-version-check"
	skipClassAnnotation     = "unsafe.topology.cluster.x-k8s.io/disable-update-class-name-check"
	nodeNamespaceAnnotation = "cluster.x-k8s.io/cluster-namespace"

	// Everything below this prefix is written by controllers.
	internalPrefix = "topology.internal.cluster.x-k8s.io/"

	afterClusterUpgrade = "AfterClusterUpgrade"
)

// Needs reports whether objects of a kind can matter to Changes. Control planes can have any kind, so
// it accepts kinds named like one, the control plane groups, and infrastructure clusters.
func Needs(gk model.GroupKind) bool {
	switch gk {
	case model.ClusterKind, model.ClusterClassKind, model.MachineKind, nodeKind, model.CRDKind, extensionKind, model.ClusterctlProviderKind, workerGroupKinds[MachineDeployment], workerGroupKinds[MachinePool]:
		return true
	}
	isInfraCluster := strings.HasPrefix(gk.Group, "infrastructure.") && strings.HasSuffix(gk.Kind, "Cluster")
	return isControlPlaneKind(gk) || strings.HasPrefix(gk.Group, "controlplane.") || isInfraCluster
}

package nodepool

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wellknown"
)

// Kinds that take part in an explanation.
var (
	HostedClusterKind = model.GroupKind{Group: wellknown.HyperShiftGroup, Kind: "HostedCluster"}
	hostedControlKind = model.GroupKind{Group: wellknown.HyperShiftGroup, Kind: "HostedControlPlane"}
	SecretKind        = model.GroupKind{Kind: "Secret"}
	ConfigMapKind     = model.GroupKind{Kind: "ConfigMap"}
)

const payloadKind = "IgnitionPayload"

// Annotations that the operator writes.
const (
	annotationPrefix = "hypershift.openshift.io/"

	// AnnotationCompleted is the hash of the payload that every node has reached. It is on the
	// NodePool, and on the MachineSet of an InPlace pool.
	AnnotationCompleted = annotationPrefix + "nodePoolCurrentConfigVersion"
	// AnnotationCompletedConfig is the completed hash without version.
	AnnotationCompletedConfig = annotationPrefix + "nodePoolCurrentConfig"
	// AnnotationBaseline is the rollout hash without version at the last completion. A rollout hash
	// covers only the part of the payload that users request.
	AnnotationBaseline = annotationPrefix + "nodePoolCurrentRolloutConfig"
	// AnnotationInProgress is the rollout hash of the running rollout.
	AnnotationInProgress = annotationPrefix + "nodePoolInProgressRolloutConfig"
	// AnnotationTarget is the copy of AnnotationInProgress on the MachineDeployment or MachineSet,
	// where it stays after completion.
	AnnotationTarget = annotationPrefix + "nodePoolTargetRolloutConfig"
	// AnnotationProxyImage is the user's choice of the API server proxy's image.
	AnnotationProxyImage = annotationPrefix + "haproxy-image"
	// AnnotationTemplate names the completed machine template.
	AnnotationTemplate = annotationPrefix + "nodePoolPlatformMachineTemplate"
	// AnnotationInPlaceTarget is the full hash asked of the in-place upgrader.
	AnnotationInPlaceTarget = annotationPrefix + "nodePoolTargetConfigVersion"
	// AnnotationInPlaceProgress and AnnotationInPlaceFailed hold free text.
	AnnotationInPlaceProgress = annotationPrefix + "nodePoolUpgradeInProgressTrue"
	AnnotationInPlaceFailed   = annotationPrefix + "nodePoolUpgradeInProgressFalse"

	// AnnotationExpiry marks a retired token secret, RFC 3339.
	AnnotationExpiry = annotationPrefix + "ignition-token-expiration-timestamp"
	// AnnotationRotated is when the token was last made, RFC 3339.
	AnnotationRotated = annotationPrefix + "last-token-generation-time"
)

// Relevant reports whether objects of the kind can matter to an explanation;
// readers drop the others early.
func Relevant(gk model.GroupKind) bool {
	switch gk.Group {
	case wellknown.HyperShiftGroup, wellknown.ClusterAPIGroup, wellknown.InfrastructureGroup, kinds.AgentProvider:
		return true
	case "":
		return slices.Contains([]string{"Secret", "ConfigMap", "Namespace"}, gk.Kind)
	}
	return false
}

package approval

import (
	"regexp"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wellknown"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// These lists name the fields that are updated in place, and so are left out of an approval's digest.
// Every other field counts, so that an unknown field invalidates an approval instead of slipping
// through. Stored digests depend on these lists: changing one needs a new format version.
var (
	// machineInPlaceFields is what Cluster API propagates to running Machines.
	machineInPlaceFields = []string{"deletion", "nodeDrainTimeout", "nodeVolumeDetachTimeout", "nodeDeletionTimeout", "minReadySeconds", "readinessGates"}
	// poolInPlaceFields is for pools, control planes and their entries in a topology.
	poolInPlaceFields = slices.Concat(machineInPlaceFields, []string{
		"replicas", "metadata", "healthCheck", "machineHealthCheck", "remediation",
		"strategy.rollingUpdate", "rollout.strategy.rollingUpdate", "rolloutStrategy.rollingUpdate",
	})
	standaloneInPlaceFields = slices.Concat(poolInPlaceFields, scaling, []string{"template.metadata", "machineTemplate.metadata"},
		lists.Prefixed("template.spec.", machineInPlaceFields), lists.Prefixed("machineTemplate.", machineInPlaceFields), lists.Prefixed("machineTemplate.spec.", machineInPlaceFields))
	// scaling is how providers size their machine pools.
	scaling               = []string{"minSize", "maxSize", "scaling", "autoscaling", "providerIDList"}
	nodePoolInPlaceFields = []string{
		"replicas", "nodeCount", "autoScaling", "nodeLabels", "taints", "nodeDrainTimeout", "nodeVolumeDetachTimeout",
		"management.autoRepair", "management.replace.rollingUpdate", "management.inPlace",
	}
	// holdAnnotations keep a change from reaching the machines.
	holdAnnotations = []string{wellknown.PausedAnnotation, wellknown.DeferUpgradeAnnotation, wellknown.HoldUpgradeSequenceAnnotation}
	// gitOpsToolMetadata is what Flux, Argo CD, Helm and kubectl add on the way to a cluster.
	gitOpsToolMetadata = regexp.MustCompile(`(fluxcd\.io|argoproj\.io|helm\.sh|(kubectl|config)\.kubernetes\.io|config\.k8s\.io|rollout-pin\.dev)/|^app\.kubernetes\.io/(instance|managed-by)$`)
)

func isHoldAnnotation(key string) bool { return slices.Contains(holdAnnotations, key) }

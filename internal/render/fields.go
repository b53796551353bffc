package render

import (
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wellknown"
)

// inPlaceFields are the fields that can change, with all below them, without replacing machines. Full
// paths are needed, since a key named `metadata` or `replicas` can also be part of a variable or a
// file. A star stands for a list index.
var inPlaceFields = func() (paths [][]string) {
	withMetadata := []string{
		"",
		"spec.template.",
		"spec.machineTemplate.",
		"spec.template.spec.machineTemplate.",
		"spec.topology.controlPlane.",
		"spec.topology.workers.machineDeployments.*.",
		"spec.topology.workers.machinePools.*.",
		// Those of a ClusterClass.
		"spec.controlPlane.",
		"spec.workers.machineDeployments.*.",
		"spec.workers.machineDeployments.*.template.",
		"spec.workers.machinePools.*.",
		"spec.workers.machinePools.*.template.",
	}
	fields := []string{
		"status",
		"spec.replicas",
		"spec.minSize",
		"spec.maxSize",
		"spec.scaling.minSize",
		"spec.scaling.maxSize",
		"spec.topology.controlPlane.replicas",
		"spec.topology.workers.machineDeployments.*.replicas",
		"spec.topology.workers.machinePools.*.replicas",
	}
	for _, prefix := range withMetadata {
		fields = append(fields, prefix+"metadata.labels", prefix+"metadata.annotations")
	}
	for _, field := range fields {
		paths = append(paths, strings.Split(field, "."))
	}
	return paths
}()

// AffectsMachines reports whether a field can replace machines.
func AffectsMachines(field []string) bool {
	return AffectsSpec(field) || isControllerAnnotation(field)
}

// deliveryAnnotations can make Flux, Argo CD or Helm delete an object and create it again.
var deliveryAnnotations = []string{
	wellknown.FluxForceAnnotation, wellknown.ArgoSyncOptionsAnnotation, wellknown.ArgoHookAnnotation, wellknown.HelmHookAnnotation,
}

// isControllerAnnotation reports whether a field is an annotation on whose value a controller of
// machines may act, such as HyperShift's patch for KubeVirt machines.
func isControllerAnnotation(field []string) bool {
	last := len(field) - 1
	if last < 2 || field[last-2] != "metadata" || field[last-1] != "annotations" {
		return false
	}
	domain, name, qualified := strings.Cut(field[last], "/")
	switch {
	case !qualified, domain == "node."+wellknown.ClusterAPIGroup: // those are copied to nodes
		return false
	case strings.HasPrefix(name, "cluster-api-autoscaler-"), strings.HasPrefix(name, "autoscaling-options-"):
		return false
	}
	return kinds.HasMachineKinds(domain) || slices.Contains(deliveryAnnotations, field[last])
}

// AffectsSpec is AffectsMachines without annotations. Stored approvals hold digests of these fields.
func AffectsSpec(field []string) bool {
	matches := func(key, pattern string) bool { return pattern == "*" || key == pattern }
	for _, path := range inPlaceFields {
		if len(field) >= len(path) && slices.EqualFunc(field[:len(path)], path, matches) {
			return false
		}
	}
	return true
}

// IsReplicas reports whether a field is the size of a pool or control plane, also in a topology.
func IsReplicas(field []string) bool {
	if len(field) == 0 || field[0] != "spec" {
		return false
	}
	return field[len(field)-1] == "replicas" && !AffectsSpec(field)
}

// IsAutoscalerMaximum reports whether a field is one of the upper limits of a pool's size that AffectsMachines leaves
// out. The annotation counts on a pool, an entry of a topology and a worker class, but not on a pool's machines.
func IsAutoscalerMaximum(field []string) bool {
	switch {
	case len(field) < 2, field[0] == "status", field[1] == "template", AffectsSpec(field):
		return false
	case field[len(field)-2] == "annotations":
		return field[len(field)-1] == wellknown.AutoscalerMaxSizeAnnotation
	}
	return field[0] == "spec" && field[len(field)-1] == "maxSize"
}

package render

import (
	"slices"
	"strings"
)

// inPlaceFields are the fields that replace no machines, with all that is below them. Any other
// field may: a key named `metadata` or `replicas` can also be a part of a variable or a file.
// A star stands for the index of a list item.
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
	matches := func(key, pattern string) bool { return pattern == "*" || key == pattern }
	for _, path := range inPlaceFields {
		if len(field) >= len(path) && slices.EqualFunc(field[:len(path)], path, matches) {
			return false
		}
	}
	return true
}

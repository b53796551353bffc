package engine

import (
	"slices"

	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
)

// An extension can define variables of a ClusterClass. Only the status of a live class lists
// them. Without that status, a Cluster variable that the class lacks is not an error.

// lacksDiscoveredVariables reports whether a patch has a DiscoverVariables extension, but the status
// lists none of its variables.
func lacksDiscoveredVariables(class *clusterv1.ClusterClass) bool {
	sourcesInStatus := map[string]bool{}
	for _, variable := range class.Status.Variables {
		for _, definition := range variable.Definitions {
			sourcesInStatus[definition.From] = true
		}
	}

	for _, patch := range class.Spec.Patches {
		discovers := patch.External != nil && patch.External.DiscoverVariablesExtension != ""
		if discovers && !sourcesInStatus[patch.Name] {
			return true
		}
	}
	return false
}

// dropUnknownVariables removes the Cluster's variables that only an extension may define. The generated
// objects are unaffected, because inline patches see only the variables of the class itself.
func (b *Blueprint) dropUnknownVariables(cluster *clusterv1.Cluster) {
	if !b.hasUnknownVariables {
		return
	}

	topology := &cluster.Spec.Topology
	lists := []*[]clusterv1.ClusterVariable{&topology.Variables, &topology.ControlPlane.Variables.Overrides}
	for i := range topology.Workers.MachineDeployments {
		lists = append(lists, &topology.Workers.MachineDeployments[i].Variables.Overrides)
	}

	for i := range topology.Workers.MachinePools {
		lists = append(lists, &topology.Workers.MachinePools[i].Variables.Overrides)
	}

	for _, list := range lists {
		*list = slices.DeleteFunc(*list, b.lacksVariable)
	}
}

func (b *Blueprint) lacksVariable(variable clusterv1.ClusterVariable) bool {
	return !slices.ContainsFunc(b.class.Status.Variables, func(known clusterv1.ClusterClassStatusVariable) bool {
		return known.Name == variable.Name
	})
}

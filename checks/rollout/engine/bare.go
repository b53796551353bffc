package engine

import (
	"maps"

	"k8s.io/apimachinery/pkg/runtime"
)

// Bare stands in for a ClusterClass that is not known: one that has the worker
// classes that a Cluster names, and neither variables nor patches. The Cluster is
// returned without its variables, which nothing would define.
func Bare(cluster Object) (bare, class Object, err error) {
	defer guard(&err)
	bare = runtime.DeepCopyJSON(cluster)
	spec, _ := bare["spec"].(Object)
	topology, _ := spec["topology"].(Object)
	delete(topology, "variables")
	workers := Object{}
	all, _ := topology["workers"].(Object)
	for _, lane := range []string{"machineDeployments", "machinePools"} {
		seen := map[string]bool{}
		classes := []any{}
		entries, _ := all[lane].([]any)
		for _, e := range entries {
			entry, _ := e.(Object)
			delete(entry, "variables")
			if name, _ := entry["class"].(string); !seen[name] {
				seen[name] = true
				classes = append(classes, Object{
					"class": name, "bootstrap": unknown("bootstrap", "KubeadmConfigTemplate"), "infrastructure": unknown("infrastructure", "InfraMachineTemplate"),
				})
			}
		}
		workers[lane] = classes
	}

	if plane, ok := topology["controlPlane"].(Object); ok {
		delete(plane, "variables")
	}

	plane := unknown("controlplane", "KubeadmControlPlaneTemplate")
	maps.Copy(plane, Object{"machineInfrastructure": unknown("infrastructure", "InfraMachineTemplate")})
	return bare, Object{
		"apiVersion": "cluster.x-k8s.io/v1beta2", "kind": "ClusterClass", "metadata": Object{"name": "unknown"},
		"spec": Object{"infrastructure": unknown("infrastructure", "InfraClusterTemplate"), "controlPlane": plane, "workers": workers},
	}, nil
}

func unknown(group, kind string) Object {
	return Object{"templateRef": Object{"apiVersion": group + ".cluster.x-k8s.io/v1beta2", "kind": kind, "name": "unknown"}}
}

package engine

import (
	"maps"

	"k8s.io/apimachinery/pkg/runtime"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wellknown"
)

// Bare makes a placeholder for an unknown ClusterClass. The class has the worker classes that the
// Cluster names, but no variables or patches. The Cluster is returned without its variables, which the
// class does not define.
func Bare(cluster Object) (bare, class Object, err error) {
	defer recoverAsError(&err)
	bare = runtime.DeepCopyJSON(cluster)
	spec, _ := bare["spec"].(Object)
	topology, _ := spec["topology"].(Object)
	delete(topology, "variables")
	workers := Object{}
	clusterWorkers, _ := topology["workers"].(Object)
	for _, listField := range []string{"machineDeployments", "machinePools"} {
		seen := map[string]bool{}
		classes := []any{}
		entries, _ := clusterWorkers[listField].([]any)
		for _, e := range entries {
			entry, _ := e.(Object)
			delete(entry, "variables")
			if name, _ := entry["class"].(string); !seen[name] {
				seen[name] = true
				classes = append(classes, Object{
					"class": name, "bootstrap": placeholderRef("bootstrap", "KubeadmConfigTemplate"), "infrastructure": placeholderRef("infrastructure", "InfraMachineTemplate"),
				})
			}
		}
		workers[listField] = classes
	}

	if controlPlane, ok := topology["controlPlane"].(Object); ok {
		delete(controlPlane, "variables")
	}

	controlPlane := placeholderRef("controlplane", "KubeadmControlPlaneTemplate")
	maps.Copy(controlPlane, Object{"machineInfrastructure": placeholderRef("infrastructure", "InfraMachineTemplate")})
	return bare, Object{
		"apiVersion": wellknown.ClusterAPIV1Beta2, "kind": "ClusterClass", "metadata": Object{"name": "unknown"},
		"spec": Object{"infrastructure": placeholderRef("infrastructure", "InfraClusterTemplate"), "controlPlane": controlPlane, "workers": workers},
	}, nil
}

func placeholderRef(group, kind string) Object {
	return Object{"templateRef": Object{"apiVersion": group + ".cluster.x-k8s.io/v1beta2", "kind": kind, "name": "unknown"}}
}

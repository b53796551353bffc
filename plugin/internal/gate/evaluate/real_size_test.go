package evaluate_test

import (
	"testing"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/gate"
)

func TestWhoOwnsTheSizeOfAPool(t *testing.T) {
	rolled := func(manifests string) sides { return replacing(synced(manifests, ""), "v1.32.1", "v1.32.2") }
	azure := func(spec string) string {
		return with(machinePool, "AWSMachinePool", "AzureManagedMachinePool") + object("infrastructure.cluster.x-k8s.io/v1beta1", "AzureManagedMachinePool", "instances", "spec: {mode: User, sku: large"+spec+"}")
	}
	google := func(enabled string) string {
		return with(machinePool, "AWSMachinePool", "GCPManagedMachinePool") + object("infrastructure.cluster.x-k8s.io/v1beta1", "GCPManagedMachinePool", "instances", "spec: {scaling: {maxCount: 9, enableAutoscaling: "+enabled+"}}")
	}
	entry := with(topologyCluster, "replicas: 4", "replicas: 4, metadata: {annotations: {cluster.x-k8s.io/replicas-managed-by: autoscaler}}")
	const ignored = "ignoreDifferences: [{group: cluster.x-k8s.io, kind: Cluster, jqPathExpressions: ['.spec.topology.workers.machineDeployments[].replicas']}]"
	upgraded := func(cluster, application string) sides {
		return replacing(synced(cluster, application), "v1.33.4", "v1.33.5")
	}
	const written, unknown = "spot: rolls ..., 5 machines", "spot: rolls ..., unknown machines"
	for name, c := range map[string]struct {
		change sides
		want   string
	}{
		"a cloud's autoscaler":                      {rolled(azure(", scaling: {minSize: 1, maxSize: 9}")), unknown},
		"the manifest, without one":                 {rolled(azure("")), written},
		"an autoscaler that is switched on":         {rolled(google("true")), unknown},
		"not one that is switched off":              {rolled(google("false")), written},
		"not the limits of an AWS pool":             {rolled(with(machinePool, "AWSMachinePool", "AWSManagedMachinePool") + object(infrastructure, "AWSManagedMachinePool", "instances", "spec: {scaling: {minSize: 1, maxSize: 9}}")), written},
		"not an annotation that says false":         {rolled(workers("MachineDeployment", "cluster.x-k8s.io/replicas-managed-by: 'false'", "3", "Docker")), "web: rolls ..., 3 machines"},
		"the autoscaler of a topology entry":        {upgraded(entry, ""), "posts: rolls ..., unknown machines"},
		"the autoscaler of a pool without replicas": {rolled(with(workers("MachineDeployment", minSize+", "+maxSize, "3", "Docker"), "  replicas: 3\n", "")), "web: rolls ..., unknown machines"},
		"the topology, without one":                 {upgraded(topologyCluster, ""), "posts: rolls ..., 4 machines"},
		"nobody, if Argo CD ignores the entry's":    {upgraded(topologyCluster, ignored), "posts: rolls ..., unknown machines"},
		"that leaves the control plane's written":   {upgraded(topologyCluster, ignored), "ControlPlane...: rolls ..., 3 machines"},
	} {
		testScenarios(t, wholeFolders, map[string]scenario{name: {change: c.change, option: limits(gate.Limits{}), says: c.want}})
	}
}

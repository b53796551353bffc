package evaluate_test

import "testing"

func TestFewerMachines(t *testing.T) {
	resized := func(manifests string, pairs ...string) sides { return replacing(synced(manifests, ""), pairs...) }
	const warning = "warning rollout/scale-down"
	autoscaled := with(nodePool, "replicas: 3", "autoScaling: {min: 1, max: 9}")
	controlPlane := object("controlplane.cluster.x-k8s.io/v1alpha1", "KamajiControlPlane", "shop", "spec: {replicas: 3, version: v1.32.1}")
	set := workers("MachineSet", "", "3", "Docker")
	testScenarios(t, wholeFolders, map[string]scenario{
		"lower replicas are counted":                      {change: resized(web, "replicas: 3", "replicas: 1"), says: "web: rolls no, 1 machines, 2 scaled down", omits: warning},
		"so are those of a NodePool":                      {change: resized(nodePool, "replicas: 3", "replicas: 1"), says: "nodes: rolls no..., 2 scaled down", omits: warning},
		"so are those of a topology entry":                {change: resized(topologyCluster, "replicas: 4", "replicas: 1"), says: "posts: rolls no..., 3 scaled down", omits: warning},
		"zero gets a warning":                             {change: resized(web, "replicas: 3", "replicas: 0"), says: warning + "...to zero"},
		"so does a smaller control plane":                 {change: resized(topologyCluster, "replicas: 3", "replicas: 1"), says: warning + "...the control plane shrinks"},
		"a hosted one only loses pods":                    {change: resized(controlPlane, "replicas: 3", "replicas: 1"), omits: "2 scaled down"},
		"a maximum below the size cuts it":                {change: resized(workers("MachineDeployment", minSize+", "+maxSize, "3", "Docker"), "'9'", "'2'"), says: warning + "...maximum of 2"},
		"one at the size does not":                        {change: resized(workers("MachineDeployment", minSize+", "+maxSize, "3", "Docker"), "'9'", "'3'"), omits: warning},
		"nor does one that stays":                         {change: resized(workers("MachineDeployment", minSize+", "+maxSize, "12", "Docker"), "min-size: '0'", "min-size: '1'"), omits: warning},
		"the maximum of an infrastructure pool counts":    {change: resized(machinePool+instances, "maxSize: 9", "maxSize: 2"), says: "spot: rolls no..., 3 scaled down"},
		"replicas in place of autoscaling get a warning":  {change: sides{synced(autoscaled, ""), synced(nodePool, "")}, says: warning + "...every machine above 3"},
		"a dropped size is a deletion, and no scale-down": {change: resized(nodePool, "  replicas: 3\n", ""), blocked: notAllowed, says: "nodes: rolls yes Deleted..., 0 scaled down"},
		"a MachineSet that grows gets no verdict":         {change: resized(set, "replicas: 3", "replicas: 5"), omits: "web: rolls"},
		"nor does one that shrinks outside the selection": {change: resized(set, "replicas: 3", "replicas: 1"), option: leavingOut("web"), omits: "web: rolls"},
		"a lower size does not hide another edit of one": {
			change: resized(set, "replicas: 3", "replicas: 1", "matchLabels: {pool: web}", "matchLabels: {}"), blocked: "spec.selector",
		},
	})
	testScenarios(t, revisions, map[string]scenario{
		"between revisions too": {change: resized(web, "replicas: 3", "replicas: 1"), says: "2 scaled down"},
	})
	testScenarios(t, partialFolders, map[string]scenario{
		"a cluster shows the size that a maximum cuts": {
			change: sides{file("dump.yaml", stored(autoscaled)+"status: {replicas: 6}"), file("pool.yaml", with(autoscaled, "max: 9", "max: 4"))}, says: "2 scaled down",
		},
	})
}

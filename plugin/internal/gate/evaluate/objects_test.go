package evaluate_test

import "testing"

func TestTheUsersOfAChangedObject(t *testing.T) {
	larger := func(manifests string) sides { return replacing(synced(manifests, ""), "m5.large", "m5.xlarge") }
	const noUsers = "no pool that uses it was found"
	testScenarios(t, wholeFolders, map[string]scenario{
		"their verdicts cover it":    {change: larger(machinePool + instances), blocked: notAllowed, says: "evaluated: AWSMachinePool fleet/instances"},
		"without any, it blocks":     {change: larger(instances), blocked: noUsers},
		"a new one does not count":   {change: sides{synced(instances, ""), larger(machinePool + instances).after}, blocked: noUsers},
		"unselected ones exclude it": {change: larger(machinePool + instances), option: leavingOut("spot"), says: "excluded: AWSMachinePool fleet/instances: your filters do not select the pools that reference it"},
		"it is unselected itself":    {change: larger(instances), option: leavingOut("instances"), says: "excluded: AWSMachinePool fleet/instances: your filters do not select it"},
		"a template of a class needs them": {
			change:  replacing(synced(with(clusterClass, "DockerCluster", "RackCluster")+object(infrastructure, "RackClusterTemplate", "network-1", "spec: {template: {spec: {tier: one}}}"), ""), "tier: one", "tier: two"),
			blocked: "RackClusterTemplate fleet/network-1",
		},
		"a Cluster in another namespace is pointed out": {
			change:  replacing(synced(clusterClass+with(topologyCluster, "vendor", "standard", "namespace: fleet", "namespace: team"), ""), "plane-1", "plane-2"),
			blocked: "Cluster team/blog looks for a ClusterClass of this name in namespace team",
		},
		"a Cluster of another class is not": {
			change: replacing(synced(clusterClass+topologyCluster, ""), "plane-1", "plane-2"), blocked: "no Cluster that uses it was found", omits: "looks for a ClusterClass",
		},
	})
	input := file("pool.yaml", with(instances, "m5.large", "m5.xlarge"))
	testScenarios(t, partialFolders, map[string]scenario{
		"a dump shows that there are none": {change: sides{file("dump.yaml", stored(instances)), input}, says: "the cluster has no pool that uses it"},
		"manifests do not":                 {change: sides{file("pool.yaml", instances), input}, blocked: noUsers},
		"a dump supplies them":             {change: sides{file("dump.yaml", stored(instances)+stored(machinePool)), input}, blocked: notAllowed},
	})
}

func TestWhetherANewObjectMayExist(t *testing.T) {
	product := func(name string) string {
		return file(name+".yaml", object("apps.cozystack.io/v1alpha1", "Kubernetes", name, "spec: {}"))
	}
	pools := file("pool.yaml", web)
	testScenarios(t, partialFolders, map[string]scenario{
		"it may if the base has none of its kind": {change: adding(pools, product("blog")), blocked: "the base does not show whether the object already exists"},
		"it does not if the base has others":      {change: adding(product("shop"), product("blog")), says: "it is new"},
	})
	testScenarios(t, wholeFolders, map[string]scenario{
		"it does not with --prune": {change: adding(pools, product("blog")), says: "it is new"},
	})
}

func TestOnlyTheSecondDefinitionOfAnObjectChanges(t *testing.T) {
	product := object("apps.cozystack.io/v1alpha1", "Kubernetes", "shop", "spec: {size: small}")
	twice := func(second string) string {
		return file("pools/a.yaml", product) + file("pools/b.yaml", second)
	}
	testScenarios(t, revisions, map[string]scenario{
		"it blocks": {change: sides{twice(product), twice(with(product, "small", "large"))}, blocked: "Kubernetes fleet/shop"},
	})
}

func TestAnUnaccountedObjectIsListedAsNotEvaluated(t *testing.T) {
	testScenarios(t, wholeFolders, map[string]scenario{
		"as unaccounted":                  {change: replacing(synced(instances, ""), "m5.large", "m5.xlarge"), blocked: notKnown, says: "not evaluated, unaccounted: this object changes"},
		"a ClusterClass as missing input": {change: replacing(synced(clusterClass, ""), "plane-1", "plane-2"), blocked: notKnown, says: "not evaluated, input: the ClusterClass changes"},
	})
}

func TestWhereAnUnaccountedObjectIsReported(t *testing.T) {
	product := object("apps.cozystack.io/v1alpha1", "Kubernetes", "shop", "  labels: {team: red}\nspec: {size: small}")
	testScenarios(t, partialFolders, map[string]scenario{
		"at the first field that may matter": {change: replacing(file("shop.yaml", product), "red", "blue", "small", "large"), blocked: notKnown, says: notKnown + " at shop.yaml:8:"},
	})
}

package evaluate_test

import "testing"

func TestWhatDeletesTheMachinesOfAPool(t *testing.T) {
	pruned := func(stays, goes string) sides { return removing(reconciled(service+stays, ""), goes) }
	network := object(infrastructure, "DockerCluster", "shop", "spec: {}")
	hosted := object(hyperShift, "HostedCluster", "hosted", "spec: {release: {image: 'release:4.19.1'}, platform: {type: Agent}}")
	machine := object(clusterAPI, "Machine", "single", "spec: {clusterName: shop}")
	const deleted = "MachineDeployment web: rolls yes Deleted, 3 machines"
	testScenarios(t, wholeFolders, map[string]scenario{
		"the pool is pruned":    {change: pruned("", web), blocked: notAllowed, says: deleted, omits: "MachineDeployment web is deleted:"},
		"its Cluster is pruned": {change: pruned(web, plainCluster), blocked: notAllowed, says: deleted},
		"that Cluster is listed without machines": {
			change: pruned(web, plainCluster), blocked: notAllowed, says: "Cluster shop: rolls yes Deleted, 0 machines",
		},
		"a Cluster without visible pools is listed itself": {change: pruned("", plainCluster), blocked: "shop", says: "Cluster shop: rolls yes Deleted"},
		"its infrastructure cluster is pruned":             {change: pruned(web+plainCluster, network), blocked: notAllowed, says: "DockerCluster shop is deleted: ", omits: "unaccounted"},
		"its infrastructure pool is pruned":                {change: pruned(machinePool, instances), blocked: notAllowed, says: "MachinePool spot: rolls yes Deleted", omits: "unaccounted"},
		"a pruned template deletes none":                   {change: pruned("", webImage), says: "deleting a template replaces no machines"},
		"a NodePool is pruned":                             {change: pruned("", nodePool), blocked: notAllowed, says: "NodePool nodes: rolls yes Deleted, 3 machines"},
		"its HostedCluster is pruned":                      {change: pruned(nodePool, hosted), blocked: notAllowed, says: "NodePool nodes: rolls yes Deleted"},
		"that HostedCluster is listed without machines": {
			change: pruned(nodePool, hosted), blocked: notAllowed, says: "HostedCluster hosted: rolls yes Deleted, 0 machines",
		},
		"a HostedCluster without visible pools is listed itself": {change: pruned("", hosted), blocked: "hosted", says: "HostedCluster hosted: rolls yes Deleted"},
		"a single Machine is pruned":                             {change: pruned("", machine), blocked: "single", says: "Machine single: rolls yes Deleted"},
		"a pool outside the selection is not listed":             {change: pruned("", nodePool), option: leavingOut("nodes"), omits: "nodes: rolls"},
		"without pruning, the pool is kept with a note": {
			change: removing(with(reconciled(service, ""), "prune: true", "prune: false"), web), says: "note: MachineDeployment fleet/web is kept: ... It would still be deleted by",
		},
		"a kept pool that goes with its Cluster gets no note": {
			change:  removing(reconciled(service, ""), file("pools/shop.yaml", plainCluster+with(web, "annotations: {}", "annotations: {kustomize.toolkit.fluxcd.io/prune: disabled}"))),
			blocked: notAllowed, says: deleted, omits: "is kept",
		},
		"other kept objects get no note": {change: removing(with(reconciled(web, ""), "prune: true", "prune: false"), banner), omits: "note:"},
	})
}

func TestADeletionThatIsNotCertain(t *testing.T) {
	manual := func(manifests string) string {
		return with(synced(manifests, ""), "syncPolicy: {automated: {prune: true}}, ", "")
	}
	const unknown = "MachineDeployment web: rolls unknown Deleted, 3 machines"
	testScenarios(t, revisions, map[string]scenario{
		"no controller is known":                {change: removing(readme, file("pool.yaml", web)), blocked: notKnown, says: unknown},
		"a manual sync may prune it":            {change: removing(manual(service), web), blocked: notKnown, says: "not evaluated, removed: its machines may be deleted"},
		"its Cluster may be pruned":             {change: removing(manual(web), plainCluster), blocked: notKnown, says: unknown},
		"its infrastructure pool may be pruned": {change: removing(manual(machinePool), instances), blocked: notKnown, says: "spot: rolls unknown Deleted", omits: "unaccounted"},
		"a certain rollout of it stays certain": {
			change: sides{manual(web + plainCluster), manual(with(web, "image-1", "image-2"))}, blocked: notAllowed, says: "web: rolls yes Replace",
		},
	})
}

func TestARefusedEditThatTheControllerAnswersWithADeletion(t *testing.T) {
	const uninstall = "upgrade: {remediation: {retries: 1, strategy: uninstall}}"
	gpu := with(web, "name: web", "name: gpu")
	refused := func(files string) sides {
		return replacing(files, "clusterName: shop", "clusterName: blog", "clusterName: shop", "clusterName: blog")
	}
	testScenarios(t, wholeFolders, map[string]scenario{
		"force recreates the pool":            {change: refused(reconciled(web, "force: true")), blocked: notAllowed, says: "web: rolls yes Deleted"},
		"without force, it is only refused":   {change: refused(reconciled(web, "")), blocked: "admission/", omits: "Deleted"},
		"force leaves a valid edit alone":     {change: replacing(reconciled(web, "force: true"), "replicas: 3", "replicas: 4"), says: "web: rolls no"},
		"uninstall deletes every pool":        {change: refused(released(web+gpu, uninstall)), blocked: notAllowed, says: "gpu: rolls yes Deleted"},
		"without uninstall, the others stay":  {change: refused(released(web+gpu, "")), blocked: "admission/", omits: "Deleted"},
		"uninstall leaves a valid edit alone": {change: replacing(released(web+gpu, uninstall), "replicas: 3", "replicas: 4"), omits: "Deleted"},
	})
}

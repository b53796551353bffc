package evaluate_test

import (
	"testing"

	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/evaluate"
)

func onlyGroups(groups ...string) option { return func(o *evaluate.Options) { o.Groups = groups } }

func TestWhichRulesRun(t *testing.T) {
	both := replacing(synced(web+nodePool, ""), "image-1", "image-2", "4.19.1", "4.19.2")
	testScenarios(t, wholeFolders, map[string]scenario{
		"all, unless groups are named":         {change: both, blocked: "web...\n...nodes"},
		"without topology, a pool is unknown":  {change: both, option: onlyGroups("nodepool"), blocked: notKnown, says: "unaccounted: MachineDeployment", omits: "unaccounted: NodePool"},
		"without nodepool, a NodePool is":      {change: both, option: onlyGroups("topology"), blocked: notKnown, says: "unaccounted: NodePool", omits: "unaccounted: MachineDeployment"},
		"none about an unselected pool":        {change: both, option: leavingOut("web"), blocked: "nodes", omits: "web: rolls"},
		"none about an unselected NodePool":    {change: both, option: leavingOut("nodes"), blocked: "web", omits: "nodes: rolls"},
		"none about an unselected topology":    {change: replacing(synced(topologyCluster, ""), "v1.33.4", "v1.36.0"), option: leavingOut("blog"), says: "excluded: Cluster fleet/blog"},
		"no refusal of an unselected NodePool": {change: replacing(synced(nodePool, ""), "Replace", "InPlace"), option: leavingOut("nodes")},
		"but that of a selected one":           {change: replacing(synced(nodePool, ""), "Replace", "InPlace"), blocked: "upgradeType"},
	})
}

func TestNobodySaidWhatExists(t *testing.T) {
	pools := sides{"", file("pool.yaml", web)}
	testScenarios(t, partialFolders, map[string]scenario{
		"a pool may roll":            {change: pools, option: func(o *evaluate.Options) { o.BaseUnknown = true }, blocked: notKnown, says: "web: rolls unknown"},
		"with --base none it is new": {change: pools, says: "web: rolls no"},
	})
}

func TestARepeatedKey(t *testing.T) {
	repeated := with(web, "replicas: 3", "replicas: 3\n  replicas: 3")
	manager := object("karpenter.sh/v1", "NodePool", "spot", "spec:\n  weight: 1\n  weight: 1")
	pools := func(before, after string) sides { return sides{file("pool.yaml", before), file("pool.yaml", after)} }
	const duplicate = "duplicate-key"
	testScenarios(t, partialFolders, map[string]scenario{
		"is an error in a pool":      {change: pools(web, repeated), blocked: duplicate},
		"in the base, it is unknown": {change: pools(repeated, web), blocked: notKnown, omits: duplicate},
		"not outside the selection":  {change: pools(web, repeated), option: leavingOut("web"), omits: duplicate},
		"not in a node manager":      {change: pools(web, web+manager), omits: duplicate},
	})
}

func TestAnUnknownNodePoolIsListedAsNotEvaluated(t *testing.T) {
	manual := with(synced(nodePool, ""), "syncPolicy: {automated: {prune: true}}, ", "")
	hosted := object(hyperShift, "HostedCluster", "hosted", "spec: {release: {image: 'release:4.19.1'}, platform: {type: Agent}}")
	const listed = "not evaluated, unaccounted"
	testScenarios(t, wholeFolders, map[string]scenario{
		"if its HostedCluster may be pruned": {change: removing(manual, hosted), blocked: notKnown, says: listed},
		"not if its verdict is known":        {change: replacing(manual, "replicas: 3", "replicas: 4"), omits: listed},
	})
}

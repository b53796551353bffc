package evaluate_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/gate"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/pipelinetest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/evaluate"
)

// refusing compares with a cluster that does not let a kind be read.
func refusing(group, kind, evidence string) comparison {
	return func(t *testing.T, s sides) *pipeline.Change {
		t.Helper()
		live := model.NewBuilder()
		for _, o := range pipelinetest.Side(t, s.before).Snapshot().All() {
			live.Add(o)
		}
		live.Problem(model.Problem{Kind: model.GroupKind{Group: group, Kind: kind}, Evidence: evidence, Message: "forbidden"})
		change, err := pipeline.Compare(pipelinetest.Side(t, s.after), &pipeline.Side{Plain: live.Snapshot()}, pipeline.Mode{Live: true})
		require.NoError(t, err)
		return change
	}
}

func TestALiveReadThatIsRefused(t *testing.T) {
	const group, unread = "cluster.x-k8s.io", "which could not be read"
	applied := func(manifest string) sides {
		return sides{file("dump.yaml", stored(manifest)), file("input.yaml", manifest)}
	}
	for name, c := range map[string]struct {
		kind, evidence string
		change         sides
		blocked        string
	}{
		"Machines only show progress":                      {"Machine", "machines", applied(web), ""},
		"a kind of the input is needed":                    {"MachineDeployment", "workload", applied(web), unread},
		"the MachineDeployment of a NodePool is not":       {"MachineDeployment", "workload", applied(nodePool), ""},
		"any other kind is needed":                         {"MachinePool", "live", applied(web), unread},
		"ClusterClasses are needed for a topology":         {"ClusterClass", "live", applied(topologyCluster), unread},
		"also for one that only the cluster has":           {"ClusterClass", "live", sides{file("dump.yaml", stored(topologyCluster)+stored(web)), file("input.yaml", web)}, unread},
		"ClusterClasses are not needed for plain Clusters": {"ClusterClass", "live", applied(plainCluster), ""},
	} {
		want := scenario{change: c.change, blocked: c.blocked, says: "not evaluated, " + c.evidence + ": forbidden"}
		testScenarios(t, refusing(group, c.kind, c.evidence), map[string]scenario{name: want})
	}
}

func TestEvidenceThatTheCallerLacks(t *testing.T) {
	missing := func(evidence string) option {
		return func(o *evaluate.Options) {
			o.MissingEvidence = []model.Problem{{Evidence: evidence, Message: "the dump is cut off"}}
		}
	}
	same := sides{file("pool.yaml", nodePool), file("pool.yaml", nodePool)}
	testScenarios(t, partialFolders, map[string]scenario{
		"blocks, and is listed under its id": {change: same, option: missing("input"), blocked: "the dump is cut off", says: "not evaluated, input: the dump is cut off"},
		"only blocks without an id":          {change: same, option: missing(""), blocked: "the dump is cut off", omits: "not evaluated, : "},
	})
}

func TestAVariableWithoutAValue(t *testing.T) {
	input := func(before, after string) sides { return sides{file("pool.yaml", before), file("pool.yaml", after)} }
	named, sized := with(web, "name: web", "name: ${pool}"), with(web, "replicas: 3", "replicas: ${size}")
	tuning := object("v1", "ConfigMap", "tuning", "data: {config: '${config}'}")
	const listed, unnamed = "not evaluated, placeholder", "so the object cannot be found in the base"
	testScenarios(t, wholeFolders, map[string]scenario{
		"in the name of a pool, it blocks":      {change: input(banner, named), blocked: unnamed},
		"so it does in the namespace":           {change: input(banner, with(web, "namespace: fleet", "namespace: ${team}")), blocked: unnamed},
		"not if the base has the same name":     {change: input(named, named), omits: unnamed},
		"not in the name of another object":     {change: input(web, web+with(banner, "banner", "${name}")), omits: listed},
		"in a field of a pool, it is listed":    {change: input(banner, sized), says: listed, omits: unnamed},
		"not outside the selection":             {change: input(banner, sized), option: leavingOut("web"), omits: listed},
		"in the ConfigMap of a NodePool, it is": {change: input(banner, tunedNodePool+tuning), option: limits(gate.Limits{}), says: listed},
		"not in another ConfigMap":              {change: input(banner, nodePool+tuning), omits: listed},
	})
}

func TestAPoolThatOnlyTheBaseHas(t *testing.T) {
	lacking := func(pool string) sides {
		return sides{file("all.yaml", plainCluster+pool), file("all.yaml", plainCluster)}
	}
	const rule = "rollout/only-in-base"
	keeping := func(o *evaluate.Options) { o.KeepsMissingPools = true }
	generated := workers("MachineDeployment", "hypershift.openshift.io/nodePool: clusters/web", "3", "Docker")
	testScenarios(t, partialFolders, map[string]scenario{
		"fails the gate":                  {change: lacking(web), blocked: rule},
		"so does a NodePool":              {change: lacking(nodePool), blocked: rule},
		"only a warning if it stays":      {change: lacking(web), option: keeping, says: "warning " + rule},
		"no finding if the input has it":  {change: sides{file("all.yaml", nodePool), file("all.yaml", nodePool)}, omits: rule},
		"none without a gate":             {change: lacking(web), option: limits(gate.Limits{}), omits: rule},
		"none for a dump":                 {change: lacking(stored(web)), omits: rule},
		"none if HyperShift generates it": {change: lacking(generated), omits: rule},
		"none outside the selection":      {change: lacking(web), option: leavingOut("web"), omits: rule},
	})
	testScenarios(t, liveCluster, map[string]scenario{
		"none against a cluster": {change: lacking(web), omits: rule},
	})
}

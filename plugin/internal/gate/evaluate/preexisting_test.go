package evaluate_test

import (
	"testing"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/gate"
)

func TestAFaultThatTheBaseHad(t *testing.T) {
	invalid := with(web, "matchLabels: {pool: web}", "matchLabels: {pool: other}")
	once, twice := file("pools/a.yaml", web+banner), file("pools/a.yaml", web+banner)+file("pools/b.yaml", with(web, "replicas: 3", "replicas: 5"))
	repeated := file("pools/a.yaml", with(web, "replicas: 3", "replicas: 3\n  replicas: 3")+banner)
	testScenarios(t, revisions, map[string]scenario{
		"an old second definition is a warning":         {change: replacing(twice, "replicas: 3", "replicas: 4"), option: limits(gate.Limits{}), says: "warning rollout/defined-twice"},
		"a new one is an error":                         {change: sides{once, twice}, blocked: "rollout/defined-twice"},
		"an invalid pool that stays is a warning":       {change: replacing(repeated, "hello", "goodbye"), says: "warning config/duplicate-key"},
		"one that the change reaches is an error":       {change: replacing(repeated, "image-1", "image-2"), blocked: "config/duplicate-key"},
		"one that the change makes invalid is an error": {change: sides{file("pools/a.yaml", web), file("pools/a.yaml", invalid)}, blocked: "admission/"},
	})
	testScenarios(t, wholeFolders, map[string]scenario{
		"without revisions, an old fault is an error": {change: replacing(repeated, "hello", "goodbye"), blocked: "config/duplicate-key"},
	})
}

package evaluate_test

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/gate"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/shortcut"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/evaluate"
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

func TestStandingErrorsAreTheSameWithoutShortcuts(t *testing.T) {
	pool := func(cluster string, maxSurge int) string {
		return file(cluster+".yaml", fmt.Sprintf(`apiVersion: hypershift.openshift.io/v1beta1
kind: NodePool
metadata: {name: %[1]s, namespace: hosted}
spec:
  clusterName: %[1]s
  replicas: 3
  release: {image: "example.com/release:4.19.5-multi"}
  platform: {type: Agent}
  management: {upgradeType: Replace, replace: {strategy: RollingUpdate, rollingUpdate: {maxSurge: %d}}}
`, cluster, maxSurge))
	}
	unchanged := file("web.yaml", web) + pool("sound", 1) + pool("standing", 0)
	change := sides{
		before: unchanged + pool("broken", 1) + pool("rolled", 0),
		after:  unchanged + pool("broken", 0) + with(pool("rolled", 0), "4.19.5", "4.19.6"),
	}
	check := func() {
		result, err := evaluate.Run(wholeFolders(t, change), gateOptions())
		require.NoError(t, err)
		severities := map[string]string{}
		for _, f := range result.Findings {
			if f.Rule == "pin/nodepool-rolling-update" {
				severities[f.Object.Name] = string(f.Severity)
			}
		}
		assert.Equal(t, map[string]string{"standing": "warning", "broken": "error", "rolled": "error"}, severities)
	}
	check()
	shortcut.Without(check)
}

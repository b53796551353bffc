package nodepool

import (
	"testing"

	"github.com/stretchr/testify/assert"
)

// Generation A's condition and the HostedCluster tell the wanted hash without
// any secret; what secrets say beside it counts too.
func TestWantedHashOfGenerationA(t *testing.T) {
	names := []string{
		"spec: {platform: {type: Azure}}", "spec: {platform: {type: Azure}, pullSecret: {name: demo-pull-secret}}",
		"  annotations:\n    hypershift.openshift.io/nodePoolCurrentConfigVersion", "  annotations:\n    hypershift.openshift.io/nodePoolCurrentConfig: \"434e6e79\"\n    hypershift.openshift.io/nodePoolCurrentConfigVersion",
	}
	other := []string{"user-data-workers-c3481e6f", "user-data-workers-334d04d7"}
	updating := []string{"UpdatingConfig, status: \"False\"", "UpdatingConfig, status: \"True\", message: \"Target config: 795743c1\""}
	tests := []struct {
		name, manifest string
		edits          [][]string
		candidates     []State
	}{
		{"current conditions without Secrets", restingPool, nil, []State{Settled}},
		{"edited since the last reconcile", restingPool, [][]string{{"generation: ", "generation: 1"}}, []State{Settled, WillRoll}},
		{"the condition and the names", restingPool, [][]string{names}, []State{Settled}},
		{"a hash that cannot be recomputed", restingPool, [][]string{{names[0], "spec: {platform: {type: Azure}, pullSecret: {name: other}}", names[2], names[3]}}, []State{Settled}},
		{"taken back, or another formula", restingPool, [][]string{names, other}, []State{Rolling, WillRoll}},
		{"on its way", restingPool, [][]string{names, other, updating}, []State{Rolling}},
		{"a secret", restingPool + restingSecrets, nil, []State{Settled}},
		{"a retired secret", restingPool + restingSecrets, [][]string{{"- metadata: {name: token-workers-c3481e6f, namespace: clusters-demo, annotations: {", "- metadata: {name: token-workers-c3481e6f, namespace: clusters-demo, annotations: {" + AnnotationExpiry + ": 2026-09-20T12:00:00Z, "}}, []State{Settled, WillRoll}},
	}
	for _, tt := range tests {
		t.Run(tt.name, func(t *testing.T) {
			var edits []string
			for _, e := range tt.edits {
				edits = append(edits, e...)
			}
			p := explainedWith(t, tt.manifest, edits...)
			assert.Equal(t, tt.candidates, p.Candidates)
		})
	}
}

// A pause ends a pass after most conditions: they tell what waits behind it, and
// secrets, which nobody makes meanwhile, do not.
func TestConditionsTellWhatAPauseHolds(t *testing.T) {
	pause := []string{"spec:\n  clusterName: demo\n", "spec:\n  clusterName: demo\n  pausedUntil: \"true\"\n"}
	looked := func(status, message string) string {
		return "  conditions:\n  - {type: ValidGeneratedPayload, status: \"" + status + "\", message: '" + message + "', observedGeneration: 4}\n"
	}
	missed := looked("False", `secrets "token-workers-7419af7f" not found`)
	rolling := []string{"nodePoolCurrentConfigVersion: c3481e6f", "nodePoolCurrentConfigVersion: 334d04d7"}
	tests := []struct {
		name       string
		edits      []string
		candidates []State
		effective  string
	}{
		{"nothing", []string{"  conditions:\n", looked("True", "")}, []State{Settled}, "c3481e6f"},
		{"a change", []string{"  conditions:\n", missed}, []State{WillRoll}, "7419af7f"},
		{"a change of a running rollout", append(rolling, "  conditions:\n", missed), []State{WillRoll}, "7419af7f"},
		{"a running rollout", append(rolling, "  conditions:\n", looked("True", "")), []State{Rolling}, "c3481e6f"},
		{"not told", nil, []State{Settled, WillRoll}, ""},
	}
	for _, tt := range tests {
		t.Run(tt.name, func(t *testing.T) {
			p := explainedWith(t, restingPool+restingSecrets, append(pause, tt.edits...)...)
			assert.Equal(t, GenerationA, p.Operator.Value)
			assert.Equal(t, tt.candidates, p.Candidates)
			assert.Equal(t, tt.effective, p.EffectiveHash)
			assert.Equal(t, Unknown, p.Gates.PlatformTemplate, "its condition comes after the pause")
		})
	}
}

// The operator writes the reason of a failed in-place upgrade only while it wants
// another configuration than the completed one.
func TestAFailedUpgradeIsAnUpdate(t *testing.T) {
	p := explainedWith(t, restingPool, `UpdatingConfig, status: "False"`, `UpdatingConfig, status: "False", reason: InplaceUpgradeFailed`)
	assert.Equal(t, []State{WillRoll}, p.Candidates)
	assert.Equal(t, Yes, p.Outdated)
}

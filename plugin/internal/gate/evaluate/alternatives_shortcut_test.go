package evaluate_test

import (
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/apiserver"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/shortcut"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/evaluate"
)

// evaluateCountingPools also returns how many NodePools the rules got, in all their runs together.
func evaluateCountingPools(t *testing.T, change sides) (result *evaluate.Result, pools int) {
	t.Helper()
	options := gateOptions()
	store := options.Store
	options.Store = func(c apiserver.Change) (apiserver.Outcome, error) {
		pools += len(c.Desired.List(model.NodePoolKind, ""))
		return store(c)
	}
	result, err := evaluate.Run(revisions(t, change), options)
	require.NoError(t, err)
	return result, pools
}

func TestSimilarPoolsAreNotJudgedForEachDefinition(t *testing.T) {
	const sites = 20
	var change sides
	for i := range sites {
		folder := fmt.Sprintf("sites/s%02d", i)
		change.before += siteWith(folder, "quiet")
		change.after += siteWith(folder, fmt.Sprint("debug", i))
	}
	result, pools := evaluateCountingPools(t, change)
	assert.Contains(t, errorsOf(result), "20 NodePools roll")
	assert.LessOrEqual(t, pools, 3*sites)
}

func TestAlternativesAreTheSameWithoutShortcuts(t *testing.T) {
	// Each pair is a replacement. The first of each list is the most common.
	poolVariants := [][]string{
		{"replicas: 3", "replicas: 5"},
		{"replicas: 3", "replicas: 0"},
		{"replicas: 3", "autoScaling: {min: 1, max: 9}"},
		{"replicas: 3", "replicas: 3\n  pausedUntil: 'true'"},
		{"replicas: 3", "replicas: 3\n  osImageStream: {name: rhel-10}", "4.19.1", "5.0.0"},
		{"upgradeType: Replace", "upgradeType: InPlace"},
		{"name: tuning", "name: tuning}, {name: kubelet"},
		{"name: tuning", "name: kubelet"},
	}
	configEdits := [][]string{
		{"quiet", "debug-SITE"},
		{"quiet", "quiet"},
		{"[quiet]}", "[quiet]} # SITE"},
		{"kind: MachineConfig", "kind: Unknown-SITE"},
		{"kind: MachineConfig", "kind: KubeletConfig", "kernelArguments: [quiet]", "kubeletConfig: {cpuManagerPolicy: SITE}"},
		{"kind: MachineConfig", "kind: ContainerRuntimeConfig", "kernelArguments: [quiet]", "containerRuntimeConfig: {defaultRuntime: runc, logLevel: SITE}"},
	}
	kubelet := file("kubelet.yaml", with(tuningWith("quiet"), "name: tuning", "name: kubelet", "kind: MachineConfig", "kind: KubeletConfig", "kernelArguments: [quiet]", "kubeletConfig: {maxPods: 250}"))

	savedPools := 0
	for seed := range uint64(25) {
		random := rand.New(rand.NewPCG(seed, 0))
		pick := func(choices [][]string) []string {
			if random.IntN(5) < 3 {
				return choices[0]
			}
			return choices[random.IntN(len(choices))]
		}
		change := sides{kubelet, kubelet}
		for i := range 7 {
			site := fmt.Sprint("s", i)
			pool := with(with(poolIn("sites/"+site), "clusterName: hosted", "clusterName: "+site), pick(poolVariants)...)
			if random.IntN(2) == 0 {
				pool += object("hypershift.openshift.io/v1beta1", "HostedCluster", site, "spec: {pullSecret: {name: pull}, platform: {type: Agent}}")
			}
			tuning := tuningIn("sites/"+site, "quiet")
			change.before += pool + tuning
			if random.IntN(10) == 0 {
				pool = strings.Replace(pool, "replicas: 5", "replicas: 2", 1)
			}
			change.after += pool + strings.ReplaceAll(with(tuning, pick(configEdits)...), "SITE", site)
		}

		fast, fastPools := evaluateCountingPools(t, change)
		shortcut.Without(func() {
			slow, slowPools := evaluateCountingPools(t, change)
			assert.Equal(t, outline(slow), outline(fast), "seed %d", seed)
			savedPools += slowPools - fastPools
		})
	}
	assert.Positive(t, savedPools, "the shortcut is never taken")
}

package rollout

import (
	"flag"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/internal/sample"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/sweep"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/textedit"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/shortcut"
)

var sharedSeeds = flag.Int("seeds", 60, "how many random classes TestSharedVerdicts judges")

// randomImage is a template whose result may depend on which pool or Cluster it is for. The
// edit changes it for those that are called gpu, for all, or for none.
func randomImage(random *rand.Rand) (before, after string) {
	pick := func(from ...string) string { return from[random.IntN(len(from))] }
	variable := pick(".builtin.machineDeployment.metadata.labels", ".builtin.machineDeployment.metadata", ".builtin.machineDeployment", ".builtin", ".", "$",
		".builtin.machineDeployment.topologyName", ".builtin.machineDeployment.name", ".builtin.machineDeployment.bootstrap", ".builtin.machineDeployment.infrastructureRef",
		".builtin.machineDeployment.replicas", ".builtin.machineDeployment.class", ".builtin.cluster", ".builtin.cluster.name", ".builtin.cluster.namespace", ".registry")
	value := pick(variable, "$v", `(index . "builtin")`)
	start := pick("", "{{ with .registry }}{{ end }}")
	if value == "$v" {
		start += "{{ $v := " + variable + " }}"
	}
	before = start + `{{ if regexMatch "gpu|^7$" (toJson ` + value + `) }}special:1{{ else }}node:1{{ end }}`
	if random.IntN(5) == 0 {
		return "{{ " + pick(".builtin.machineDeployment.topologyName", ".builtin.cluster.name") + " }}", "gpu"
	}
	return before, textedit.First(before, pick("special:1", "special:1", "node:1"), "edited:1")
}

func randomFleet(random *rand.Rand) []string {
	var out []string
	for _, i := range random.Perm(3) {
		pools := ""
		for _, name := range []string{"md-0", "gpu", "web"} {
			pools += fmt.Sprintf("      - {class: worker, name: %s, replicas: %d}\n", name, 6+len(name)%3)
		}
		head, _, _ := strings.Cut(sample.Cluster{}.YAML(), "      - class: worker\n")
		out = append(out, textedit.First(head, "name: prod", "name: "+[]string{"alpha", "gpu", "omega"}[i])+pools)
	}
	return out
}

// TestSharedVerdicts: whatever a patch reads, twins get the verdicts of the slow way, in any order.
func TestSharedVerdicts(t *testing.T) {
	answers := map[Answer]bool{}
	for seed := range uint64(sweep.Size(*sharedSeeds)) {
		random := rand.New(rand.NewPCG(seed, 1))
		before, after := randomImage(random)
		class := func(image string) []string {
			return documents(strings.Replace(sample.Classes, "{{ .registry }}/node:1", image, 1))
		}
		old, changed := class(before), class(after)
		if after == "gpu" { // a second patch overwrites the name
			_, patch, _ := strings.Cut(changed[0], "  patches:\n")
			changed[0] = old[0] + strings.Replace(patch, "worker image", "override", 1)
		}
		fleet := randomFleet(random)
		verdicts := func(fleet []string) map[string]Answer {
			list, _ := evaluate(t, changed, slices.Concat(old, fleet))
			out := map[string]Answer{}
			for _, r := range list {
				out[r.Cluster+"/"+r.Pool], answers[r.Rolls] = r.Rolls, true
			}
			return out
		}
		var want map[string]Answer
		shortcut.Without(func() { want = verdicts(fleet) })
		require.Len(t, want, 12)
		require.Equal(t, want, verdicts(fleet), "seed %d: %s -> %s", seed, before, after)

		order := random.Perm(3)
		for i, text := range fleet {
			lines := strings.SplitAfter(text, "\n")
			pools := lines[len(lines)-4:]
			fleet[i] = strings.Join(lines[:len(lines)-4], "") + pools[order[0]] + pools[order[1]] + pools[order[2]]
		}
		require.Equal(t, want, verdicts(fleet), "seed %d, reordered: %s -> %s", seed, before, after)
	}
	assert.Equal(t, map[Answer]bool{Yes: true, No: true}, answers)
}

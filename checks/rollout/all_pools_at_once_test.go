package rollout

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/internal/sample"
)

// A pool that people roll does not start with the others.
func TestAtOnce(t *testing.T) {
	for strategy, want := range map[string]int{"RollingUpdate": 1, "OnDelete": 0} {
		side := func(registry string) []string {
			return documents(sample.Cluster{Registry: registry, Pool: "rollout: {strategy: {type: " + strategy + "}}"}.YAML(), sample.Classes)
		}
		_, result := evaluate(t, side("mirror"), side("docker.io"))
		told := 0
		for _, f := range result.Findings {
			if f.Rule == "rollout/all-pools-at-once" {
				told++
			}
		}
		assert.Equal(t, want, told, strategy)
	}
}

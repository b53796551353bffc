package health_test

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/health"
)

// The first health that applies wins.
func TestOrderOfHealths(t *testing.T) {
	booting := machine{age: 4, noNode: true, conditions: []fields{cond(4, "NodeHealthy Unknown")}}
	dead := machine{age: month, conditions: []fields{cond(hour, "NodeHealthy False")}}
	held := machine{age: month, deleted: hour, conditions: []fields{cond(hour, "Deleting True DrainingNode")}}
	const pause = "cluster.x-k8s.io/paused"
	for name, test := range map[string]struct {
		scene
		want health.Health
	}{
		"a late step before a deletion":  {scene{deleted: hour, machines: []machine{held}}, health.Stuck},
		"a late step before a pause":     {scene{machines: []machine{healthy, held}, setAnnotation: pause}, health.Stuck},
		"a pause that holds a deletion":  {scene{deleted: 5, setAnnotation: pause}, health.Stuck},
		"a deletion before a failure":    {scene{deleted: 5, machines: []machine{dead}}, health.Deleting},
		"a pause before work":            {scene{machines: []machine{healthy}, setAnnotation: pause}, health.Suspended},
		"work before an outdated node":   {scene{rolling: 5, machines: []machine{{age: month, old: true, conditions: dead.conditions}, booting}}, health.Progressing},
		"a failure without pending work": {scene{machines: []machine{healthy, dead}}, health.Degraded},
		"nothing":                        {scene{machines: []machine{healthy, healthy}}, health.Healthy},
	} {
		a, _ := assess(t, health.Clock{}, test.objects()...)
		assert.Equal(t, test.want, a.Health, name)
	}
}

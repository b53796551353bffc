package health_test

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/pools"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/health"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

// The same machines get the same sentences as a MachineDeployment and as the workload of a NodePool.
func TestHeadlineAndNextAreThoseOfAnyKind(t *testing.T) {
	old := machine{age: month, old: true}
	booting := machine{age: 4, noNode: true, conditions: []fields{cond(4, "NodeHealthy Unknown NodeDoesNotExist")}}

	for name, test := range map[string]struct {
		scene
		headline string
		next     []string
	}{
		"at rest": {
			scene:    scene{machines: []machine{healthy, healthy}},
			headline: "2 machines are up to date and available: nothing rolls.",
		},
		"rolling": {
			scene:    scene{rolling: 5, machines: []machine{old, old, booting}},
			headline: "The pool is rolling: 1 of 3 machines are up to date.",
			next:     []string{"2 machines are still to be replaced"},
		},
		"scaling": {
			scene:    scene{machines: []machine{healthy, booting}},
			headline: "All machines are up to date, and 1 of 2 are available.",
			next:     []string{"the pool waits for 1 machine to become available"},
		},
	} {
		owner := nodePool("bbbbbbbb", fields{"replicas": 2}, 2)
		if test.rolling > 0 {
			owner = nodePool("aaaaaaaa", fields{"replicas": 2}, 2, cond(test.rolling, "UpdatingConfig True"))
		}

		for kind, objects := range map[string][]fields{"MachineDeployment": test.objects(), "NodePool": append(test.objects(), owner)} {
			a, _ := assess(t, health.Clock{}, objects...)
			assert.Equal(t, test.headline, a.Headline, "%s, %s", name, kind)
			assert.Equal(t, test.next, a.Next, "%s, %s", name, kind)
		}
	}
}

func TestPoolAloneDoesNotPromiseThatNothingRolls(t *testing.T) {
	a, _ := assess(t, health.Clock{}, running().objects()[thePool])

	assert.Equal(t, health.Healthy, a.Health)
	assert.Equal(t, "The input does not show whether a rollout is pending.", a.Headline)
}

func TestRoutineWaitIsReportedWithoutAdvice(t *testing.T) {
	for name, says := range map[string]string{
		"refused eviction": "Machine/m is being drained",
		"hook":             "Machine/m waits for a deletion hook",
		"preflight check":  "MachineSet/set waits for a preflight check",
	} {
		test := limitCases()[name]
		objects := withSpec(test.at(test.limit-1), thePool, fields{"replicas": 2})
		p := pools.Find(pools.Input{Snapshot: snapshot(t, objects...), Now: now, Claimed: func(*model.Object) bool { return false }})[0]
		p.Explain()

		rules, _ := warnings(t, p.Result)
		assert.Equal(t, []string{"rollout/blocked"}, rules, name)
		assert.Empty(t, p.Health().Assessment.Advice, name)
		assert.Len(t, p.BlockedBy, 1, name)
		assert.Contains(t, p.Next[0], says, name)
		assert.NotContains(t, p.Headline(), "Blocked", name)
	}
}

func TestRoutineWaitHidesNoFailure(t *testing.T) {
	draining := machine{age: month, deleted: 1, conditions: []fields{cond(1, "Deleting True DrainingNode cannot evict pod a")}}
	unhealthy := machine{age: month, conditions: []fields{cond(hour, "HealthCheckSucceeded False UnhealthyNode deadlock")}}

	_, result := assess(t, health.Clock{}, scene{machines: []machine{healthy, unhealthy, draining}}.objects()...)
	rules, _ := warnings(t, result)
	assert.ElementsMatch(t, []string{"rollout/blocked", "rollout/unhealthy"}, rules)
}

package health_test

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/health"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/health/internal/limits"
)

// otherLimitCases do not fit TestEachStepAndItsLimit: they end in Unknown, or compare two times of the input.
func otherLimitCases() map[string]limitCase {
	old := machine{age: month, old: true}
	booting := machine{age: 1, noNode: true, conditions: []fields{cond(1, "NodeHealthy Unknown")}}

	return map[string]limitCase{
		"edit without a date": {row: limits.UndatedEdit, limit: day, health: health.Unknown, at: func(n int) []fields {
			objects := unseenEdit(0)
			objects[theMachine]["metadata"].(fields)["creationTimestamp"] = ago(n)
			return objects
		}},
		"MachinePool without Nodes and a date": {row: limits.UndatedEdit, limit: day, health: health.Unknown, at: func(n int) []fields {
			return nodeless(n, 3)
		}},
		"first machine of a rollout is late": {row: limits.RemediationLoop, limit: 60, health: stuck, at: func(n int) []fields {
			return scene{rolling: n + booting.age, machines: []machine{old, old, booting}}.objects()
		}},
		"second machine of a rollout is late": {row: limits.SlowRemediationLoop, limit: 120, health: stuck, at: func(n int) []fields {
			return scene{rolling: day, deployment: []fields{cond(day, "MachinesReady False NotReady")}, machines: []machine{old, {age: n + booting.age}, booting}}.objects()
		}},
	}
}

func TestOtherLimits(t *testing.T) {
	for name, test := range otherLimitCases() {
		early, _ := assess(t, health.Clock{}, test.at(test.limit-1)...)
		assert.Equal(t, health.Progressing, early.Health, name)

		late, _ := assess(t, health.Clock{}, test.at(test.limit)...)
		assert.Equal(t, test.health, late.Health, name)
	}
}

func TestEveryLimitHasACase(t *testing.T) {
	shortest := map[limits.Limit]time.Duration{}
	for _, cases := range []map[string]limitCase{limitCases(), otherLimitCases()} {
		for _, test := range cases {
			limit := time.Duration(test.limit) * time.Minute
			if known, found := shortest[test.row]; !found || limit < known {
				shortest[test.row] = limit
			}
		}
	}

	for _, row := range limits.All() {
		require.Contains(t, shortest, row, "add a case to limitCases for %q", row)

		// These two are only a part of the limit: one is added to a timeout, the other multiplied.
		if row != limits.AfterTimeout && row != limits.InstanceUpdate {
			assert.Equal(t, row.Duration(), shortest[row], "%s", row)
		}
	}
}

package check

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/sourcetest"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/e2e/internal/program"
)

// The cached chart ignores the edited value, but a newer one in the same range may not.
func TestTheCacheExcusesNoAddOnThatAPoolUses(t *testing.T) {
	for name, tc := range map[string]struct {
		template string
		wantCode int
	}{
		"the pool's Namespace": {template: "apiVersion: v1\nkind: Namespace\nmetadata: {name: shop-pools}", wantCode: program.ExitFindings},
		"the pool's ConfigMap": {template: "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: shop-config, namespace: shop-pools}", wantCode: program.ExitFindings},
		"another Namespace":    {template: "apiVersion: v1\nkind: Namespace\nmetadata: {name: monitoring}", wantCode: program.ExitOK},
	} {
		t.Run(name, func(t *testing.T) {
			healthy := serverFault{handler: sourcetest.Handler(t, map[string]map[string]string{"agent": {
				"agent/Chart.yaml":           "{apiVersion: v2, name: agent, version: 1.0.0}",
				"agent/templates/agent.yaml": addOnWorkload,
				"agent/templates/more.yaml":  tc.template,
			}}).ServeHTTP}
			host := newFaultyHost(t)
			host.enterRepository(t, addOnFleet+releaseInRange("agent", httpRepository, "values: {size: small}, "+valuesSecret))
			edit := fileEdit{"flux/agent.yaml", "small", "large"}

			got := host.check(t, healthy, edit)
			require.Equal(t, program.ExitOK, got.Code, got)

			got = host.check(t, answers503, edit)
			assert.Equal(t, tc.wantCode, got.Code, got)
		})
	}
}

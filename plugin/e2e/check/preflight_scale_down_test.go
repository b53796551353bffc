package check

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestPreflightGatesAScaleToZeroOnRequest(t *testing.T) {
	emptied := strings.Replace(hookPool, "replicas: 3", "replicas: 0", 1)
	require.NotEqual(t, hookPool, emptied)
	scene := newHookScene(t, emptied)

	for _, tool := range []string{"flux", "argocd"} {
		t.Run(tool, func(t *testing.T) {
			byDefault := scene.run(t, tool, "pools")
			assert.Equal(t, 0, byDefault.Code, byDefault.Stdout)
			assert.Contains(t, byDefault.Stdout, "rollout/scale-down")

			gated := scene.run(t, tool, "pools", "--gate-scale-down")
			assert.Equal(t, 1, gated.Code, gated.Stdout)
			assert.Contains(t, gated.Stdout, "rollout/not-allowed")
			assert.Regexp(t, `approve .*--gate-scale-down`, gated.Stdout)
			assert.Regexp(t, `approve .*MachineDeployment/prod/web@[0-9a-f]{32}`, gated.Stdout)
		})
	}
}

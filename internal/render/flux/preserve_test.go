package flux_test

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/pipelinetest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/textedit"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
)

func TestWhenPreservedValuesMayChangeAPool(t *testing.T) {
	files := localRelease(workers+data("ConfigMap", "a", ""), "", "upgrade: {preserveValues: true}, values: {node: {size: small}}")
	compared := func(files string) []*render.Object {
		objects := unitIn(t, pipelinetest.Options(), render.Input{Other: pipelinetest.Tree("")}, files).Objects
		require.Len(t, objects, 2)
		return objects
	}
	before := compared(files)
	assert.Empty(t, before[1].Opaque, "only machines are marked")
	assert.Empty(t, unitOf(t, files).Objects[0].Opaque, "only a comparison needs the mark")
	for name, tc := range map[string]struct {
		from, to string
		want     bool
	}{
		"not if a value changes": {"small", "large", false},
		"if a value is added":    {"size: small", "size: small, zone: a", true},
		"if a value is removed":  {"size: small", "", true},
		"if the chart changes":   {"version: 1.0.0", "version: 1.1.0", true},
		"if the setting ends":    {"preserveValues: true", "preserveValues: false", true},
	} {
		t.Run(name, func(t *testing.T) {
			assert.Equal(t, tc.want, before[0].Tokens() != compared(textedit.First(files, tc.from, tc.to))[0].Tokens())
		})
	}
}

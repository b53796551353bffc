package render

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestPlainArgumentsAreShown(t *testing.T) {
	tests := []struct {
		name, spec string
		wantHidden bool
	}{
		{name: "a map", spec: `kubeletExtraArgs: {max-pods: "110"}`},
		{name: "a name and a value", spec: `kubeletExtraArgs: [{name: max-pods, value: "110"}]`},
		{name: "a list of flags", spec: `extraArgs: [--max-pods=110]`},
		{name: "an unknown flag", spec: `extraArgs: {pin: "1234"}`, wantHidden: true},
		{name: "free text", spec: `kubeletExtraArgs: {node-labels: a=b}`, wantHidden: true},
		{name: "below a secret name", spec: `password: {extraArgs: {max-pods: "110"}}`, wantHidden: true},
	}
	for _, tt := range tests {
		t.Run(tt.name, func(t *testing.T) {
			docs, err := ParseRender("", []byte("apiVersion: bootstrap.cluster.x-k8s.io/v1beta2\nkind: KubeadmConfig\nspec: {"+tt.spec+"}"))
			require.NoError(t, err)
			output := Case{Renders: []Render{docs}}.Merge(Options{})

			changes := diffEntries("", Content{}, output.Documents[0], withValues)
			maskSecretsCopiedElsewhere(changes, output.Documents)

			assert.Equal(t, tt.wantHidden, slices.ContainsFunc(changes, func(c Change) bool { return c.Secret }))
		})
	}
}

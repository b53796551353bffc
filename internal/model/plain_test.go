package model_test

import (
	"testing"

	"github.com/stretchr/testify/require"
	"go.yaml.in/yaml/v3"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

func TestPlainKeepsWhatKubernetesReads(t *testing.T) {
	const text = "a: {on: true, n: 3, f: 1.5, s: \"1.30\", none: null, at: 2026-09-20T10:30:00Z}\nlist: [x, 0x10, 010, 080]\n"
	var node yaml.Node
	require.NoError(t, yaml.Unmarshal([]byte(text), &node))
	got, err := model.NewValue(&node).Plain()
	require.NoError(t, err)
	require.Equal(t, map[string]any{
		"a": map[string]any{
			"on": true, "n": int64(3), "f": 1.5, "s": "1.30", "none": nil, "at": "2026-09-20T10:30:00Z",
		},
		"list": []any{"x", int64(16), int64(8), int64(80)},
	}, got)
	absent, err := model.Value{}.Plain()
	require.NoError(t, err)
	require.Nil(t, absent)
}

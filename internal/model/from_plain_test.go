package model_test

import (
	"math"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

func TestNodeFromPlainKeepsEveryValue(t *testing.T) {
	data := map[string]any{
		"files":                   []any{map[string]any{"content": "\n  indented\n  text\n"}, " a\nb", "\ta\nb"},
		"texts":                   []any{"yes", "1", "null", "~", "", "2026-01-01", "a\x7f\u0085\u2028<b>"},
		"others":                  []any{nil, true, int64(math.MaxInt64), int64(-3), 1.5, 1e30, []any{}, map[string]any{}},
		"<<":                      "no merge",
		strings.Repeat("k", 2000): "a long key",
	}

	node, err := model.NodeFromPlain(data)
	require.NoError(t, err)

	got, err := model.NewValue(node).Plain()
	require.NoError(t, err)
	assert.Equal(t, data, got)
	assert.Zero(t, model.NewValue(node).Get("files").Line())
}

func TestNodeFromPlainRefusesWhatJSONCannotHold(t *testing.T) {
	_, err := model.NodeFromPlain([]any{math.NaN()})
	assert.Error(t, err)
}

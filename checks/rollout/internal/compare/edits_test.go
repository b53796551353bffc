package compare

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"go.yaml.in/yaml/v3"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

// Where one edit is taken back, everything else is as the new side has it.
func TestOneEditIsTakenBack(t *testing.T) {
	state := func(text string) model.Value {
		var doc yaml.Node
		require.NoError(t, yaml.Unmarshal([]byte(text), &doc))
		return model.NewValue(doc.Content[0])
	}
	for _, v := range []struct{ old, changed, want string }{
		{"{a: 1, b: [{name: c}]}", "{a: 2, b: []}", "{a: 1, b: []}"},
		{"{a: 1, b: [{name: c}]}", "{a: 2}", "{a: 1}"},
		{"{b: [{name: c}], a: 1}", "{b: [], a: 1}", "{b: [{name: c}], a: 1}"},
	} {
		got, err := withoutEdit(state(v.old), state(v.changed), 0)
		require.NoError(t, err)
		want, err := state(v.want).Plain()
		require.NoError(t, err)
		assert.Equal(t, want, got)
	}
}

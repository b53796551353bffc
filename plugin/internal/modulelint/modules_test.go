package modulelint

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/module"
)

// TestABugIsTheErrorOfItsModule: the others are judged all the same.
func TestABugIsTheErrorOfItsModule(t *testing.T) {
	tree := &module.Tree{Name: "modules"}
	list := []*Module{{Tree: tree, Dir: "a"}, {Tree: tree, Dir: "b"}}
	forEachInParallel(list, func(i int, m *Module) {
		if i == 0 {
			panic("text of the module")
		}
		m.Dir = "judged"
	})
	require.Error(t, list[0].Err)
	assert.Contains(t, list[0].Err.Error(), "modules/a: internal error in plugin/internal/modulelint.TestABugIsTheErrorOfItsModule.func1 ")
	assert.NotContains(t, list[0].Err.Error(), "text of the module")
	assert.NoError(t, list[1].Err)
	assert.Equal(t, "judged", list[1].Dir)
}

package approve

import (
	"os"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/workdir"
)

func TestFileEditsAreUndoneWhenOneFails(t *testing.T) {
	t.Chdir(t.TempDir())
	require.NoError(t, workdir.WriteFile("old.yaml", []byte("old")))
	require.Error(t, applyFileEdits([]fileEdit{{"old.yaml", []byte("new")}, {"new.yaml", []byte("new")}, {"old.yaml/below", []byte("new")}}))
	data, err := os.ReadFile("old.yaml")
	require.NoError(t, err)
	assert.Equal(t, "old", string(data))
	assert.NoFileExists(t, "new.yaml")
}

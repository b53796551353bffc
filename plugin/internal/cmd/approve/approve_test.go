package approve

import (
	"os"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/cmd/cli"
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

func TestNothingToApproveMeansNothingToCommit(t *testing.T) {
	printed := func(edits ...fileEdit) string {
		var out strings.Builder
		o := approveOptions{Shared: new(cli.Shared), hideSecrets: strings.Clone}
		o.Out = &out
		o.print(approvalPlan{}, new(approvalStore), edits)
		return out.String()
	}
	assert.Equal(t, "Nothing to approve.\n", printed())
	assert.Regexp(t, "^No new approval is needed, but .*\nCommit these files", printed(fileEdit{"approval.yaml", []byte("new")}))
}

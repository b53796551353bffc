package layout

import (
	"os"
	"os/exec"
	"regexp"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/worktree"
)

func TestMakeHelpDescribesEveryTarget(t *testing.T) {
	worktree.Track(t, "hack")
	makefile, err := os.ReadFile("../../../Makefile")
	require.NoError(t, err)
	help, err := exec.CommandContext(t.Context(), "make", "-s", "-C", "../../..", "help").CombinedOutput()
	require.NoError(t, err, string(help))

	targets := regexp.MustCompile(`(?m)^([a-z][\w-]*):`).FindAllStringSubmatch(string(makefile), -1)
	require.NotEmpty(t, targets)
	for _, target := range targets {
		assert.Regexp(t, `(?m)^  `+target[1]+` +\S`, string(help), "write a comment above the target %s", target[1])
	}
	assert.NotContains(t, string(help), "SEED=", "the help leaves out the examples of a comment")
}

package wait

import (
	"os"
	"path/filepath"
	"strconv"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/git"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/waitrun/arrival"
)

func TestHistoryCountsRelevantCommits(t *testing.T) {
	dir := t.TempDir()
	run := func(args ...string) {
		_, err := git.Run(t.Context(), dir, append([]string{"-c", "user.name=test", "-c", "user.email=test@example.com"}, args...)...)
		require.NoError(t, err)
	}
	serial := 0
	commit := func(file string, times int) {
		for range times {
			serial++
			require.NoError(t, os.WriteFile(filepath.Join(dir, file), []byte(strconv.Itoa(serial)), 0o600))
			run("add", "-A")
			run("commit", "-m", "change")
		}
	}
	history := func(base, named string, inputs ...string) arrival.History {
		paths := relevantPaths(dir, []string{filepath.Join(dir, named)}, inputs)
		return readHistory(t.Context(), git.Repository{Dir: dir}, base, paths)
	}
	run("init", "-b", "main")
	commit("fleet.yaml", 2)
	commit("base.yaml", 1)
	commit("README.md", 1)
	commit("app.yaml", maxNearbyCommits)
	commit("fleet.yaml", 2)

	h := history("HEAD~2", "fleet.yaml")
	require.Len(t, h.Earlier, 3)
	assert.False(t, h.Truncated || h.Shallow)
	assert.True(t, h.Earlier[0].IsPartOfChange)
	assert.False(t, h.Earlier[1].IsPartOfChange)

	assert.Len(t, history("HEAD^", "fleet.yaml", filepath.Join(dir, "base.yaml")).Earlier, 4, "an input outside of the named path")

	for _, named := range []string{".", "*.yaml"} {
		h = history("HEAD^", named)
		assert.Len(t, h.Earlier, maxNearbyCommits, named)
		assert.True(t, h.Truncated, named)
		assert.Len(t, h.SameFiles, 3, "%s: the commits of the changed file", named)
	}

	assert.Empty(t, history("HEAD^", "fleet.yaml").BeforeInput.ID, "the first commit has the file")
	assert.NotEmpty(t, history("HEAD^", "base.yaml").BeforeInput.ID)

	h = history("HEAD~19", ".")
	assert.Len(t, h.Earlier, 19, "all of a long change, without the Markdown")
	assert.False(t, h.Truncated)
}

package check

import (
	"encoding/json"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/casetest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/sweep"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/git"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/e2e/internal/fixture"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/e2e/internal/program"
)

// Some cases with a repository become one history, in which each is changed and changed back. What one
// commit rendered is reused for the next, and must never alter its answer.
func TestInitAgreesWithCheck(t *testing.T) {
	cases := casetest.Select(t, 270, func(c casetest.Case) bool { return c.Git && c.Command() == "check" })
	count := sweep.Size(30)
	if testing.Short() {
		count = min(count, 8)
	}
	dir := t.TempDir()
	run := func(args ...string) {
		_, err := git.Run(t.Context(), dir, args...)
		require.NoError(t, err)
	}
	run("init", "-q", "-b", "main")
	for _, c := range sweep.Shuffled(t.Name(), cases, casetest.Case.String)[:count] {
		for _, side := range []string{"before", "after", "before"} {
			files := filepath.Join(c.Dir, side)
			run("rm", "-rq", "--ignore-unmatch", ".")
			require.NoError(t, os.CopyFS(dir, os.DirFS(files)))
			require.NoError(t, os.RemoveAll(filepath.Join(dir, ".rollout-pin.yaml"))) // init takes the settings of the work tree
			run("add", "-Af")
			run("commit", "-q", "--allow-empty", "-m", files)
		}
	}

	t.Chdir(dir)
	got := program.RunPiped(t, "", "init --history 1000 -o json")
	require.Zero(t, got.Code, got.Stderr)
	var replayed struct {
		Commits []struct {
			ID, Parent, Subject, Result, File, Next string
			Reasons                                 []string
		}
	}
	require.NoError(t, json.Unmarshal([]byte(got.Stdout), &replayed))
	results := map[string]bool{}
	for _, c := range replayed.Commits {
		results[c.Result] = true
		run("checkout", "-q", c.ID)
		alone := program.RunPiped(t, "", "check -f . --require-approval --gate-scale-down --changed-only -o json --base-ref "+c.Parent)
		assert.Equal(t, alone.Code == program.ExitOK, c.Result == "passes", c.Subject)
		assert.Equal(t, c.Result != "passes", c.File != "" && c.Next != "", c.Subject)
		if alone.Code == program.ExitFailed {
			assert.Equal(t, "invalid", c.Result, c.Subject)
			continue
		}
		var doc struct {
			Findings []struct{ Rule, Severity, Message string }
		}
		require.NoError(t, json.Unmarshal([]byte(alone.Stdout), &doc))
		var reasons []string
		for _, f := range doc.Findings {
			if reason := f.Rule + ": " + f.Message; f.Severity == "error" && !slices.Contains(reasons, reason) {
				reasons = append(reasons, reason)
			}
		}

		// For an unknown pool, init states the cause in its own words.
		require.Len(t, c.Reasons, len(reasons), c.Subject)
		for _, reason := range reasons {
			outcome, _, _ := strings.Cut(reason, ". Possible cause")
			begins := func(given string) bool { return strings.HasPrefix(given, outcome) }
			assert.True(t, slices.ContainsFunc(c.Reasons, begins), "%s: %q lacks %q", c.Subject, c.Reasons, reason)
		}
	}
	if sweep.IsWhole() {
		assert.True(t, results["passes"] && results["rolls"], "the history has both: %v", results)
	}
}

func TestInitKeepsTextOnItsLine(t *testing.T) {
	shop := fixture.InShop(t)
	const release = "{apiVersion: argoproj.io/v1alpha1, kind: Application, metadata: {name: \"a*\\nnoRollout: false\"}, " +
		"spec: {source: {repoURL: 'https://me:hunter2secret@git.example.com/other', path: addon}}}"
	fixture.CommitOnMain(t, ".")
	require.NoError(t, os.WriteFile("app.yaml", []byte(release), 0o600))
	require.NoError(t, os.WriteFile("shop.yaml", []byte(strings.ReplaceAll(shop, "version: v1.", "version: v1.1")), 0o600))
	for _, args := range [][]string{{"add", "."}, {"commit", "-qm", "\x1b[2Juse https://me:hunter2secret@example.com"}} {
		_, err := git.Run(t.Context(), ".", args...)
		require.NoError(t, err)
	}
	got := program.RunPiped(t, "", "init --write")
	require.Zero(t, got.Code, got.Stderr)
	all := got.Stdout + fixture.Read(t, ".rollout-pin.yaml") + program.RunPiped(t, "", "init -o json").Stdout
	assert.Contains(t, all, `# - "Application/default/a\\*\nnoRollout: false"`)
	for _, text := range []string{"\x1b", "\nnoRollout: false", "hunter2secret"} {
		assert.NotContains(t, all, text)
	}
}

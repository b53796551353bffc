package cases

import (
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/sweep"
)

// Git for Windows checks text out with CRLF, and a Mac's temporary folders are behind a symbolic link.
// CI on Linux must accept what the plugin stores there.
func TestDesktopCheckoutChangesNoAnswer(t *testing.T) {
	remaining := sweep.Size(200)
	for _, found := range shuffledCases(t, 1, anyCase) {
		c, err := load(found.Dir)
		require.NoError(t, err)
		r := c.Runs[len(c.Runs)-1]
		if !c.Git || r.Args[0] != "check" || r.Stdin != "" || !r.fitsWorker() || slices.Contains(r.Args, "--fetch") {
			continue
		}
		if remaining--; remaining < 0 {
			break
		}
		t.Run(found.Name, func(t *testing.T) {
			t.Parallel()
			plain, desktop := t.TempDir(), t.TempDir()
			makeRepository(t, found.Dir, plain, c.Symlinks)
			makeRepository(t, found.Dir, desktop, c.Symlinks)
			checkOutWithCRLF(t, desktop)
			link := filepath.Join(t.TempDir(), "link")
			require.NoError(t, os.Symlink(desktop, link))

			assert.Equal(t, answerAndStore(t, plain, r), answerAndStore(t, link, r))
			assert.Equal(t, storedDigests(t, plain), storedDigests(t, desktop))
		})
	}
}

func checkOutWithCRLF(t *testing.T, dir string) {
	index, err := os.ReadFile(filepath.Join(dir, ".git", "index"))
	require.NoError(t, err)
	emptyWorkTree(t, dir)
	require.NoError(t, os.WriteFile(filepath.Join(dir, ".git", "index"), index, 0o600))
	for _, args := range [][]string{{"config", "core.autocrlf", "true"}, {"checkout-index", "--all", "--index"}} {
		out, err := exec.Command("git", append([]string{"-C", dir}, args...)...).CombinedOutput()
		require.NoError(t, err, "%s", out)
	}
}

// answerAndStore returns the answers of a run, and then stores a baseline and the approvals.
func answerAndStore(t *testing.T, dir string, r run) []string {
	runAll := func(commands ...[]string) {
		for _, args := range commands {
			_, err := pool.run(request{Dir: dir, Args: args})
			require.NoError(t, err)
		}
	}
	runAll(r.First...)
	answers := answersIn(t, dir, slices.Concat(r.Args, []string{"-o", "json"}))
	runAll(slices.Concat(r.Args, []string{"--write-baseline", ".git/baseline.yaml"}), []string{"approve", "--base-ref", "HEAD", "--reason", "planned"})
	return answers
}

var storedDigest = regexp.MustCompile(`(digest|fingerprint): \S+`)

func storedDigests(t *testing.T, dir string) []string {
	var digests []string
	names, err := filepath.Glob(filepath.Join(dir, "*", "*.yaml"))
	require.NoError(t, err)
	for _, name := range names {
		text, _ := os.ReadFile(name) // A case may have a dangling link, which stores nothing.
		digests = append(digests, storedDigest.FindAllString(string(text), -1)...)
	}
	return digests
}

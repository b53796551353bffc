package citest

import (
	"context"
	"crypto/sha256"
	"encoding/json"
	"fmt"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"runtime"
	"testing"
	"testing/fstest"

	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/realtest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/sourcetest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/textedit"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/worktree"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin"
)

const (
	programName = "kubectl-rollout_pin"
	archiveName = "rollout-pin_" + runtime.GOOS + "_" + runtime.GOARCH + ".tar.gz"
)

// The archive holds a launcher for this test binary, which saves linking and packing the plugin.
func TestMain(m *testing.M) {
	if filepath.Base(os.Args[0]) == programName {
		ctx := context.Background()
		if internet := new(sourcetest.Internet); json.Unmarshal([]byte(os.Getenv(internetVariable)), internet) == nil {
			ctx = internet.Context(ctx)
		}
		os.Exit(plugin.Main(ctx, os.Args, os.Stdin, os.Stdout, os.Stderr))
	}
	os.Exit(m.Run())
}

func release(t *testing.T) fstest.MapFS {
	t.Helper()
	return releaseWith(t, "")
}

// releaseWith returns a release whose launcher first runs a script.
func releaseWith(t *testing.T, script string) fstest.MapFS {
	t.Helper()
	self, err := os.Executable()
	require.NoError(t, err)
	launcher := fmt.Appendf(nil, "#!/usr/bin/env bash\n%s\nexec -a %s '%s' \"$@\"\n", script, programName, self)
	return releaseOf(t, launcher)
}

func releaseOf(t *testing.T, content []byte) fstest.MapFS {
	t.Helper()
	archive := sourcetest.Pack(t, fstest.MapFS{"kubectl-rollout_pin": {Data: content, Mode: 0o755}})
	return fstest.MapFS{
		archiveName:     {Data: archive},
		"checksums.txt": {Data: fmt.Appendf(nil, "%x  %s\n", sha256.Sum256(archive), archiveName)},
	}
}

func serve(t *testing.T, handler http.Handler) string {
	t.Helper()
	server := httptest.NewServer(handler)
	t.Cleanup(server.Close)
	return server.URL
}

// job is the checkout of a pull request on a runner.
type job struct {
	t          *testing.T
	dir, temp  string
	releaseURL string
	env        []string
	root       string
	// context has the values of GitHub's expressions that depend on the event.
	context values
}

// newJob checks out a branch without changes. Its target has since gained a rollout,
// which only a comparison with the merge base ignores.
func newJob(t *testing.T, files fstest.MapFS) *job {
	t.Helper()
	realtest.Program(t, "curl")
	worktree.Track(t, "gitops/ci", "internal/e2e/citest/testdata", "examples/fleet", "examples/hypershift", "docs/ci-systems.md", ".pre-commit-hooks.yaml", "testdata/cases/check-pools/empty-input")
	root, err := filepath.Abs("../../..")
	require.NoError(t, err)
	j := &job{t: t, root: root, dir: t.TempDir(), temp: t.TempDir(), releaseURL: serve(t, http.FileServerFS(files))}
	j.env = []string{
		"PATH=" + os.Getenv("PATH"), "HOME=" + j.temp, "TMPDIR=" + j.temp, "ROOT=" + root, "GIT_CONFIG_NOSYSTEM=1",
		"GITHUB_SERVER_URL=" + j.releaseURL, "GITHUB_BASE_REF=main", "GITHUB_REPOSITORY=org/fleet",
		"GITHUB_STEP_SUMMARY=" + j.temp + "/summary",
	}
	j.must(`git init -q -b main; git config user.name test; git config user.email test@example.com
		mkdir clusters; cp "$ROOT/testdata/cases/check-pools/empty-input/base.yaml" clusters/shop.yaml
		git add .; git commit -qm base`)
	j.edit("failureDomain: a", "failureDomain: c")
	j.must("git commit -qam later; git update-ref refs/remotes/origin/main HEAD; git checkout -qb change HEAD^")
	return j
}

func (j *job) run(script string) (string, error) { return j.runner().bash(script, nil) }

func (j *job) must(script string) string {
	j.t.Helper()
	out, err := j.run(script)
	require.NoError(j.t, err, out)
	return out
}

func (j *job) edit(from, to string) {
	j.t.Helper()
	text := j.must("cat clusters/shop.yaml")
	require.NoError(j.t, os.WriteFile(filepath.Join(j.dir, "clusters", "shop.yaml"), []byte(textedit.First(text, from, to)), 0o600))
}

func load[T any](t *testing.T, file string) T {
	t.Helper()
	return readYAML[T](t, filepath.Join("..", "..", "..", file))
}

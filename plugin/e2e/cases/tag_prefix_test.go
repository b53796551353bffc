package cases

import (
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"github.com/rogpeppe/go-internal/txtar"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// The tags without the prefix are those of another component, and have the same pool.
func TestTagPrefixSelectsTheTag(t *testing.T) {
	app := string(txtar.Parse([]byte(argoApp("path: pools, tagPrefix: prod/, targetRevision: 1.0.0"))).Files[0].Data)
	dir := commitAndEdit(t,
		map[string]string{"app.yaml": app, "pools/a.yaml": deliveredPool("a", "old")},
		map[string]string{"app.yaml": app, "pools/a.yaml": deliveredPool("a", "new")})
	for _, command := range []string{"tag 1.0.0", "tag 1.1.0", "tag prod/1.0.0", "commit -qm new", "tag prod/1.1.0"} {
		git := exec.Command("git", strings.Fields("-c user.name=case -c user.email=case@example.com "+command)...)
		git.Dir = dir
		git.Env = append(os.Environ(), "GIT_CONFIG_GLOBAL="+os.DevNull, "GIT_CONFIG_NOSYSTEM=1")
		out, err := git.CombinedOutput()
		require.NoError(t, err, "%s", out)
	}

	for revision, want := range map[string]string{"1.1.0": `"rolls": "yes"`, "1.*": "rollout/not-known"} {
		require.NoError(t, os.WriteFile(filepath.Join(dir, "app.yaml"), []byte(strings.Replace(app, "1.0.0", revision, 1)), 0o600))
		a, err := pool.run(request{dir, []string{"check", "--base-ref", "HEAD", "--no-rollout", "-o", "json"}, nil})
		require.NoError(t, err)
		assert.Equal(t, 1, a.Code, "%s", a.Stderr)
		assert.Contains(t, string(a.Stdout), want, revision)
	}
}

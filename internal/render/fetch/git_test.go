package fetch

import (
	"net/http"
	"net/http/cgi"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"sync"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/realtest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/git"
)

// upstream is a repository that git's own HTTP backend serves at /fleet.git.
type upstream struct {
	t       *testing.T
	dir     string
	handler http.HandlerFunc
}

func newUpstream(t *testing.T) upstream {
	isolate(t)
	root := t.TempDir()
	backend := &cgi.Handler{Path: realtest.Program(t, "git"), Args: []string{"http-backend"}, Env: []string{"GIT_PROJECT_ROOT=" + root, "GIT_HTTP_EXPORT_ALL=1"}}
	u := upstream{t, filepath.Join(root, "fleet.git"), backend.ServeHTTP}
	require.NoError(t, os.Mkdir(u.dir, 0o755))
	u.git("init", "--initial-branch=main")
	u.commit("one")
	u.git("tag", "-m", "annotated", "v1.0.0")
	return u
}

func (u upstream) git(args ...string) string {
	out, err := exec.Command("git", append([]string{"-C", u.dir, "-c", "user.name=test", "-c", "user.email=test@example.com"}, args...)...).CombinedOutput()
	require.NoError(u.t, err, string(out))
	return strings.TrimSpace(string(out))
}

func (u upstream) commit(text string) string {
	write(u.t, u.dir+"/file", text)
	u.git("add", ".")
	u.git("commit", "-m", text)
	return u.git("rev-parse", "HEAD")
}

func assertRevision(t *testing.T, c *Client, url, ref, want string) {
	t.Helper()
	gitDir, commit, err := c.Git(t.Context(), url, ref)
	if assert.NoError(t, err) {
		text, err := git.RunIn(t.Context(), gitDir, "show", commit+":file")
		assert.NoError(t, err)
		assert.Equal(t, want, text, ref)
	}
}

func revisionError(t *testing.T, c *Client, url, ref string) error {
	t.Helper()
	_, _, err := c.Git(t.Context(), url, ref)
	require.Error(t, err)
	return err
}

func TestGitRefs(t *testing.T) {
	u := newUpstream(t)
	two := u.commit("two")
	u.commit("three")
	u.git("tag", "v1.10.0")
	u.commit("four")
	s := serve(t, u.handler)
	url := s.URL + "/fleet.git"
	local := New(Options{Local: map[string]string{s.URL + "/fleet": u.dir}})
	for _, c := range []*Client{local, online(s), New(Options{UseCacheInOutage: true})} {
		for ref, want := range map[string]string{"v1.0.0": "one", two: "two", two[:8]: "two", "semver:^1": "three", "1.*": "three", "main": "four", "": "four"} {
			assertRevision(t, c, url, ref, want)
		}
		assert.Len(t, c.Resolved(), 4)
	}
	for _, c := range []*Client{local, online(s)} {
		for _, ref := range []string{"v9.0.0", "--all", strings.Repeat("a", 40)} {
			assert.ErrorIs(t, revisionError(t, c, url, ref), errNoSuchRef)
		}
	}
}

func TestGitBranchResolvesOnce(t *testing.T) {
	u := newUpstream(t)
	s := serve(t, u.handler)
	c, url := online(s), s.URL+"/fleet.git"
	assertRevision(t, c, url, "main", "one")
	u.commit("two")
	assertRevision(t, c, url, "refs/heads/main", "one")
	assertRevision(t, online(s), url, "main", "two")
}

func TestGitRunsShareACache(t *testing.T) {
	s := serve(t, newUpstream(t).handler)
	url := s.URL + "/fleet.git"
	var wg sync.WaitGroup
	for range 3 {
		wg.Go(func() { assertRevision(t, online(s), url, "v1.0.0", "one") })
	}
	wg.Wait()
	gitDir, _, err := New(Options{}).Git(t.Context(), url, "v1.0.0")
	require.NoError(t, err)
	require.NoError(t, os.RemoveAll(gitDir+"/objects"))
	assertRevision(t, online(s), url, "v1.0.0", "one")
	s.Close()
	assertRevision(t, online(s), url, "v1.0.0", "one")
}

func TestGitCredentials(t *testing.T) {
	u := newUpstream(t)
	s := serve(t, withLogin(u.handler))
	as := func(password string) string { return "http://ci:" + password + "@" + Host(s.URL) + "/fleet.git" }
	assert.ErrorContains(t, revisionError(t, online(s), s.URL+"/fleet.git", "main"), "credential helper")
	assert.NotContains(t, revisionError(t, online(s), as("mistyped"), "main").Error(), "mistyped")
	assertRevision(t, online(s), as(password), "main", "one")
	assertPasswordNotCached(t)

	write(t, os.Getenv("HOME")+"/.git-credentials", as(password)+"\n")
	write(t, os.Getenv("GIT_CONFIG_GLOBAL"), "[credential]\nhelper = store\n")
	u.commit("two")
	assertRevision(t, online(s), s.URL+"/fleet.git", "main", "two")
}

func TestGitFailures(t *testing.T) {
	u := newUpstream(t)
	other := serve(t, u.handler)
	s := serve(t, func(w http.ResponseWriter, r *http.Request) {
		switch strings.Split(r.URL.Path, "/")[1] {
		case "moved", "fleet":
			http.Redirect(w, r, other.URL+"/fleet.git/info/refs?"+r.URL.RawQuery, http.StatusMovedPermanently)
		case "busy":
			w.WriteHeader(http.StatusTooManyRequests)
		case "truncated":
			w.Header().Set("Content-Length", "100")
		default:
			u.handler(w, r)
		}
	})
	for url, want := range map[string]string{
		other.URL + "/fleet.git": "--fetch-allow",
		s.URL + "/moved":         "--fetch-allow " + Host(other.URL),
		s.URL + "/busy":          "429",
		s.URL + "/truncated":     "unable to access",
		s.URL + "/missing":       "not found",
		"file://" + u.dir:        "not a valid",
		u.dir:                    "not a valid",
	} {
		assert.ErrorContains(t, revisionError(t, online(s), url, "main"), want)
	}
	assert.ErrorIs(t, revisionError(t, New(Options{}), other.URL+"/fleet.git", "main"), ErrDisabled)
	assert.Empty(t, cachedFiles(t))
	assertRevision(t, online(s), s.URL+"/fleet", "main", "one")
	assert.Zero(t, other.connections.Load())
	assertRevision(t, online(s, other), s.URL+"/moved", "main", "one")
}

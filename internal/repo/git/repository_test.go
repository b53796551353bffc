package git

import (
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
	"testing/fstest"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	_ "github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/isolate"
)

// repository runs git commands in a new repository on the branch master.
func repository(t *testing.T, commands ...string) Repository {
	r := Repository{Dir: t.TempDir()}
	run(t, r, append([]string{"init -q -b master"}, commands...)...)
	return r
}

func run(t *testing.T, r Repository, commands ...string) {
	for _, command := range commands {
		_, err := Run(t.Context(), r.Dir, strings.Fields(command)...)
		require.NoError(t, err, command)
	}
}

const commit = "commit -q --allow-empty -m "

func clone(t *testing.T, from Repository, flags string) Repository {
	to := Repository{Dir: filepath.Join(t.TempDir(), "clone")}
	run(t, from, "clone -q "+flags+" file://"+filepath.ToSlash(from.Dir)+" "+to.Dir)
	return to
}

func TestUnreadable(t *testing.T) {
	empty, first := repository(t), repository(t, commit+"one")
	upstream := repository(t, commit+"one", commit+"two", "branch release")
	full, shallow := clone(t, upstream, ""), clone(t, upstream, "--depth=1")
	for _, test := range []struct {
		in        Repository
		ref, want string
	}{
		{empty, "HEAD", "it has no commits yet; use --base none"},
		{first, "HEAD~1", "HEAD is the first commit; use --base none"},
		{first, "origin/main", "it has no remote origin; the default branch is master"},
		{first, "main", "did you mean master?"},
		{first, "main..HEAD", "use main...HEAD, with three dots"},
		{first, "feature/x", `no revision "feature/x"; the default branch is master`},
		{full, "HEAD~5", "HEAD has no such ancestor"},
		{full, "origin/main~1", "did you mean origin/master~1?"},
		{full, "release", "did you mean origin/release?"},
		{full, "origin/new", "run `git fetch origin new:refs/remotes/origin/new`; the default branch is origin/master"},
		{shallow, "HEAD^", "this shallow clone ends before it; run `git fetch --unshallow`"},
		{shallow, "v1.0.0", "a shallow clone has to fetch it first"},
	} {
		err := test.in.UnreadableError(t.Context(), test.ref)
		assert.ErrorContains(t, err, test.want, test.ref)
		if test.in != shallow {
			assert.NotContains(t, err.Error(), "shallow", test.ref)
		}
	}
}

func TestDefaultBranch(t *testing.T) {
	upstream := repository(t, commit+"one", "checkout -q -b production")
	assert.Equal(t, "origin/production", clone(t, upstream, "").DefaultBranch(t.Context()), "the remote's HEAD wins over a usual name")
	assert.Equal(t, "master", upstream.DefaultBranch(t.Context()))
	assert.Equal(t, "fleet", repository(t, commit+"one", "branch -m fleet").DefaultBranch(t.Context()))
	assert.Empty(t, repository(t).DefaultBranch(t.Context()))
}

func TestMergeBase(t *testing.T) {
	r := repository(t, commit+"one", "tag fork", "checkout -q -b topic", commit+"change", "checkout -q master", commit+"two")
	_, err := r.MergeBase(t.Context(), "master", "topic")
	require.ErrorContains(t, err, "topic is not checked out")
	_, err = r.MergeBase(t.Context(), "main", "")
	require.ErrorContains(t, err, "did you mean master?")

	// CI checks out the merge of a pull request, which holds the branch.
	for _, checkout := range []string{"checkout -q --detach topic", "merge -q --no-edit master"} {
		run(t, r, checkout)
		base, err := r.MergeBase(t.Context(), "master", "topic")
		require.NoError(t, err)
		require.Equal(t, r.Commit(t.Context(), "fork"), base)
	}

	run(t, r, "checkout -q --orphan other", commit+"unrelated")
	_, err = r.MergeBase(t.Context(), "master", "")
	require.ErrorContains(t, err, "no commit in common")
}

func TestHeadHasText(t *testing.T) {
	r := repository(t)
	write := func(name, text string) {
		require.NoError(t, os.WriteFile(filepath.Join(r.Dir, name), []byte(text), 0o600))
	}
	assert.False(t, r.HeadHasText(t.Context(), "url"), "there is no commit")
	write("committed.yaml", "url: https://charts.example.com\r\nflag: --all\r\n")
	run(t, r, "add .", commit+"one")
	write("staged.yaml", "staged")
	run(t, r, "add .", "config grep.patternType perl")
	write("committed.yaml", "edited")

	for text, want := range map[string]bool{
		"https://charts.example.com": true, "--all": true,
		"staged": false, "edited": false, "committed": false, "URL": false, "https.*": false, "password\nurl": false, "url\x00password": false,
	} {
		assert.Equal(t, want, r.HeadHasText(t.Context(), text), "%q", text)
	}
}

func TestHeadHasTextInASparsePartialClone(t *testing.T) {
	upstream := repository(t, "config uploadpack.allowFilter true")
	require.NoError(t, os.CopyFS(upstream.Dir, fstest.MapFS{"absent/a.yaml": {Data: []byte("other")}, "z.yaml": {Data: []byte("committed")}}))
	run(t, upstream, "add .", commit+"one")
	sparse := Repository{Dir: t.TempDir()}
	out, err := exec.CommandContext(t.Context(), "git", "clone", "--filter=blob:none", "--sparse", "file://"+filepath.ToSlash(upstream.Dir), sparse.Dir).CombinedOutput()
	require.NoError(t, err, "%s", out)
	require.NoError(t, os.WriteFile(filepath.Join(sparse.Dir, "z.yaml"), []byte("committed, and then edited"), 0o600))

	assert.True(t, sparse.HeadHasText(t.Context(), "committed"))
	assert.False(t, sparse.HeadHasText(t.Context(), "edited"))
	assert.False(t, sparse.HeadHasText(t.Context(), "nowhere"))
}

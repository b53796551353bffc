package revision

import (
	"archive/tar"
	"bytes"
	"io/fs"
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/git"
)

func TestWorkTreeAgainstCommit(t *testing.T) {
	dir := t.TempDir()
	git := func(args ...string) {
		_, err := git.Run(t.Context(), dir, append([]string{"-c", "user.name=test", "-c", "user.email=test@example.com"}, args...)...)
		require.NoError(t, err)
	}
	write := func(text string, names ...string) {
		for _, name := range names {
			require.NoError(t, os.WriteFile(filepath.Join(dir, name), []byte(text), 0o600))
		}
	}
	git("init", "-q")
	write("ignored", ".gitignore", "same", "edited", "staged", "removed", "assumed", "odd\n name")
	git("add", ".")
	git("commit", "-qm", "base")
	git("update-index", "--assume-unchanged", "assumed")
	write("new", "edited", "staged", "untracked", "ignored", "assumed", "odd\n name")
	git("add", "staged")
	require.NoError(t, os.Remove(filepath.Join(dir, "removed")))

	base, err := Commit(t.Context(), dir, "HEAD")
	require.NoError(t, err)
	head, err := WorkTree(t.Context(), dir)
	require.NoError(t, err)
	require.Equal(t, []string{"assumed", "edited", "odd\n name", "removed", "staged", "untracked"}, Diff(base, head))
	require.Equal(t, head.ID("staged"), head.ID("untracked"), "ids from git's index equal computed ones")
	text, err := base.ReadFile("edited")
	require.NoError(t, err)
	require.Equal(t, "ignored", string(text))

	_, err = Commit(t.Context(), dir, "missing")
	require.ErrorContains(t, err, `no revision "missing"`)
}

func archiveOf(t *testing.T, headers ...tar.Header) (*Tree, error) {
	var data bytes.Buffer
	w := tar.NewWriter(&data)
	for _, h := range headers {
		require.NoError(t, w.WriteHeader(&h))
	}
	return Archive(data.Bytes())
}

func TestLinksStayInside(t *testing.T) {
	link := func(name, to string) tar.Header {
		return tar.Header{Typeflag: tar.TypeSymlink, Name: name, Linkname: to}
	}
	tree, err := archiveOf(t, tar.Header{Name: "a/file"}, link("b/inside", "../a"), link("up", "../a"), link("absolute", "/a"), link("loop", "loop"))
	require.NoError(t, err)
	resolved, err := tree.Resolve("b/inside/file")
	require.NoError(t, err)
	require.Equal(t, "a/file", resolved)
	for name, want := range map[string]error{"up/file": ErrOutside, "absolute/file": ErrOutside, "../a/file": ErrOutside, "loop": fs.ErrNotExist} {
		_, err := tree.ReadFile(name)
		require.ErrorIs(t, err, want, name)
	}
}

func TestBadArchives(t *testing.T) {
	for want, h := range map[string]tar.Header{
		"outside the archive": {Name: "../a"},
		"more than 256 MiB":   {Name: "a", Size: MaxArchiveBytes + 1},
		"EOF":                 {Name: "a", Size: 10},
	} {
		_, err := archiveOf(t, h)
		require.ErrorContains(t, err, want)
	}
}

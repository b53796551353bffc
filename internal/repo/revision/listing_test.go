package revision

import (
	"io/fs"
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestFoldersWhoseNamesBeginAlike(t *testing.T) {
	names := []string{"a/b/c", "a/b-c/d", "a/b.c", "a/bc", "a-b", "a0/b", "b"}
	files := map[string][]byte{}
	for _, name := range names {
		files[name] = []byte(name)
	}
	tree := FromFiles(files)
	assert.Equal(t, names, tree.Files("."))
	assert.Equal(t, []string{"a/b/c"}, tree.Files("a/b"))
	for _, name := range names {
		info, err := tree.Stat(name)
		require.NoError(t, err)
		assert.EqualValues(t, len(name), info.Size())
	}
}

func TestAListingFindsNestedSubmodules(t *testing.T) {
	tree := listing{{path: "a/b/file"}, {path: "a/b/module", mode: Submodule}, {path: "link", mode: fs.ModeSymlink}}.tree()
	assert.Equal(t, []string{"a/b/module"}, tree.Submodules())
	assert.False(t, tree.Needed("a/b/module"))
	tree.NeedAll("a")
	assert.True(t, tree.Needed("a/b/module"))
}

// Git stores any name in a tree, although it would not check this one out.
func TestAFolderCalledDotEnds(t *testing.T) {
	assert.Equal(t, []string{"./a"}, listing{{path: "./a"}}.tree().Files("."))
}

func TestFileSystemListsOnlyTheNamedPaths(t *testing.T) {
	root := t.TempDir()
	for _, name := range []string{"chart/Chart.yaml", "base.yaml", "other/secret.yaml"} {
		require.NoError(t, os.MkdirAll(filepath.Dir(filepath.Join(root, name)), 0o700))
		require.NoError(t, os.WriteFile(filepath.Join(root, name), nil, 0o600))
	}

	tree := FileSystem(root, []string{"chart", "base.yaml"})

	assert.Equal(t, []string{"base.yaml", "chart/Chart.yaml"}, tree.Files("."))
	assert.Equal(t, []string{"other/secret.yaml"}, tree.Files("other"), "a path that an input refers to")
}

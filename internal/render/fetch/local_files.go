package fetch

import (
	"bytes"
	"context"
	"io/fs"
	"os"
	"path/filepath"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/revision"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/realpath"
)

// localFiles is the disk below root, except that ReadFile gives the files of a clone the line endings that git
// stores. Unlike a revision.Tree, it follows links to any place. It is not safe for concurrent use.
type localFiles struct {
	fs.FS
	ctx  context.Context
	root string
	// clones are keyed by the top of their work tree.
	clones map[string]*revision.Tree
}

func newLocalFiles(ctx context.Context, root string) *localFiles {
	return &localFiles{FS: os.DirFS(root), ctx: ctx, root: root, clones: map[string]*revision.Tree{}}
}

// Stat does not open the file, which would block on a named pipe.
func (l *localFiles) Stat(name string) (fs.FileInfo, error) { return fs.Stat(l.FS, name) }

func (l *localFiles) ReadFile(name string) ([]byte, error) {
	data, err := fs.ReadFile(l.FS, name)
	if err != nil || !bytes.Contains(data, []byte("\r\n")) {
		return data, err
	}
	resolved, err := realpath.Resolve(filepath.Join(l.root, name))
	if err != nil {
		return nil, err
	}
	top, inClone := realpath.WorkTreeOf(resolved)
	if !inClone {
		return data, nil
	}
	relative, err := filepath.Rel(top, resolved)
	if err != nil {
		return nil, err
	}

	if l.clones[top] == nil {
		l.clones[top] = revision.Checkout(l.ctx, top)
	}
	clone, nameInClone := l.clones[top], filepath.ToSlash(relative)
	if !clone.IsFile(nameInClone) {
		return data, nil // It is below .git, or macOS has opened it under another letter case.
	}
	return clone.ReadFile(nameInClone)
}

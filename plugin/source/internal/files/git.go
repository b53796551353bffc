package files

import (
	"context"
	"fmt"
	"io/fs"
	"os"
	"path"
	"path/filepath"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/git"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/revision"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/realpath"
)

// revisions opens one git revision in each repository that a path belongs to.
type revisions struct {
	ref  string
	open map[string]*revision.Tree
}

// InRevision finds a path of the working tree at a git revision, which can be read until the
// context ends. It also returns the path from the root of the repository.
func InRevision(ctx context.Context, ref, name string) (*revision.Tree, string, error) {
	revs := &revisions{ref: ref, open: map[string]*revision.Tree{}}
	return revs.locate(ctx, name)
}

// locate returns the revision of the repository around a path, and the path from that repository's
// root. The path need not exist in the working tree.
func (r *revisions) locate(ctx context.Context, name string) (*revision.Tree, string, error) {
	dir, rest, err := ExistingDir(name)
	if err != nil {
		return nil, "", err
	}
	out, err := git.Run(ctx, dir, "rev-parse", "--show-toplevel", "--show-prefix")
	if err != nil {
		return nil, "", fmt.Errorf("is not in a readable git repository: %w", err)
	}
	top, prefix, _ := strings.Cut(out, "\n")
	rev := r.open[top]
	if rev == nil {
		if rev, err = revision.Commit(ctx, top, r.ref); err != nil {
			return nil, "", err
		}
		r.open[top] = rev
	}
	return rev, path.Join(strings.TrimSpace(prefix), rest), nil
}

// ExistingDir splits a path into its longest part that is a directory now, and the rest.
func ExistingDir(name string) (dir, rest string, err error) {
	if dir, err = realpath.Abs(name); err != nil {
		return "", "", err
	}
	for {
		if info, err := os.Stat(dir); err == nil && info.IsDir() {
			return dir, rest, nil
		}
		parent := filepath.Dir(dir)
		if parent == dir {
			return "", "", fs.ErrNotExist
		}
		rest = path.Join(filepath.Base(dir), rest)
		dir = parent
	}
}

package source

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
)

// revisions reads paths at a git revision, through the git program, until the context ends.
type revisions struct {
	ref  string
	open map[string]*revision.Tree
}

// at finds a path of the working tree, which need not exist there any more, in
// its repository: the revision, and the path from the root of the repository.
func (r *revisions) at(ctx context.Context, name string) (*revision.Tree, string, error) {
	dir, rest, err := existingDir(name)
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

// MergeBase finds the commit that A...B stands for: the last one that both have, which a
// branch is compared with. B must be checked out. Any other revision is returned as it is.
func MergeBase(ctx context.Context, near, ref string) (string, error) {
	a, b, between := strings.Cut(ref, "...")
	if !between {
		return ref, nil
	}
	dir, _, err := existingDir(near)
	if err != nil {
		return "", err
	}
	out, err := git.Repository{Dir: dir}.MergeBase(ctx, a, b)
	if err != nil {
		return "", err
	}
	return out[:min(len(out), 12)], nil
}

// Ahead reports whether a revision has commits that the working tree is not made from.
func Ahead(ctx context.Context, near, ref string) bool {
	dir, _, err := existingDir(near)
	if err != nil {
		return false
	}
	out, err := git.Run(ctx, dir, "rev-list", "--max-count=1", "--end-of-options", ref, "^HEAD")
	return err == nil && out != ""
}

// Tracked reports whether the repository around a file has it now.
func Tracked(ctx context.Context, name string) bool {
	out, err := git.Run(ctx, filepath.Dir(name), "ls-files", "--", filepath.Base(name))
	return err == nil && out != ""
}

// Differs reports whether a file or folder is not what a revision has. What git cannot
// compare counts as different.
func Differs(ctx context.Context, ref, name string) bool {
	dir, rest, err := existingDir(name)
	if err == nil {
		_, err = git.Run(ctx, dir, "diff", "--quiet", ref, "--", orDot(rest))
	}
	return err != nil
}

// existingDir splits a path into its longest part that is a directory now, and
// the rest.
func existingDir(name string) (dir, rest string, err error) {
	if dir, err = filepath.Abs(name); err != nil {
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

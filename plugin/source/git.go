package source

import (
	"cmp"
	"context"
	"path/filepath"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/git"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/source/internal/files"
)

// MergeBase resolves "A...B" to the merge base of A and B, in the repository around the path near. B
// must be checked out. Any other revision is returned unchanged.
func MergeBase(ctx context.Context, near, ref string) (string, error) {
	a, b, between := strings.Cut(ref, "...")
	if !between {
		return ref, nil
	}
	dir, _, err := files.ExistingDir(near)
	if err != nil {
		return "", err
	}
	out, err := git.Repository{Dir: dir}.MergeBase(ctx, a, b)
	if err != nil {
		return "", err
	}
	return out[:min(len(out), 12)], nil
}

// Ahead reports whether a revision has commits that HEAD lacks.
func Ahead(ctx context.Context, near, ref string) bool {
	dir, _, err := files.ExistingDir(near)
	if err != nil {
		return false
	}
	out, err := git.Run(ctx, dir, "rev-list", "--max-count=1", "--end-of-options", ref, "^HEAD")
	return err == nil && out != ""
}

// Tracked reports whether git tracks a file.
func Tracked(ctx context.Context, name string) bool {
	out, err := git.Run(ctx, filepath.Dir(name), "ls-files", "--", filepath.Base(name))
	return err == nil && out != ""
}

// Differs reports whether a file or folder differs from a revision. What git cannot compare counts as
// different.
func Differs(ctx context.Context, ref, name string) bool {
	dir, rest, err := files.ExistingDir(name)
	if err == nil {
		_, err = git.Run(ctx, dir, "diff", "--quiet", ref, "--", cmp.Or(rest, "."))
	}
	return err != nil
}

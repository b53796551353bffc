package source

import (
	"context"
	"path/filepath"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/git"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/realpath"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/source/internal/files"
)

// Repository returns the root of the git repository that holds a path, relative to the working
// directory. The path need not exist any more.
func Repository(ctx context.Context, name string) (string, error) {
	dir, _, err := files.ExistingDir(name)
	if err != nil {
		return "", err
	}
	up, err := git.Run(ctx, dir, "rev-parse", "--show-cdup")
	if err != nil {
		return "", err
	}
	dir, err = realpath.Resolve(dir) // git climbs the real folders.
	return realpath.Relative(filepath.Join(dir, up)), err
}

package source

import (
	"context"
	"path/filepath"
	"reflect"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/git"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/realpath"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/source/internal/files"
)

// Closest picks, among objects of the same name, the one whose file shares most leading folders with
// the path name. It returns nil for a tie. File names may have the prefix "revision:".
func Closest(list []*model.Object, name, revision string) *model.Object {
	if len(list) == 1 {
		return list[0]
	}
	var best *model.Object
	most := -1
	for _, o := range list {
		switch n := commonFolderCount(strings.TrimPrefix(o.Origin.File, revision+":"), strings.TrimPrefix(name, revision+":")); {
		case n > most:
			best, most = o, n
		case n == most:
			best = nil
		}
	}
	return best
}

// Equal reports whether two objects have the same content. Nil equals only nil.
func Equal(a, b *model.Object) bool {
	if a == nil || b == nil {
		return a == b
	}
	x, errA := a.Plain()
	y, errB := b.Plain()
	return errA == nil && errB == nil && reflect.DeepEqual(x, y)
}

func commonFolderCount(a, b string) int {
	x, y := folders(a), folders(b)
	n := 0
	for n < len(x) && n < len(y) && x[n] == y[n] {
		n++
	}
	return n
}

func folders(name string) []string {
	if full, err := realpath.Canonical(name); err == nil {
		name = full
	}
	return strings.Split(filepath.ToSlash(name), "/")
}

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

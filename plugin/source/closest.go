package source

import (
	"context"
	"os"
	"path/filepath"
	"reflect"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/git"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/source/internal/files"
)

// Closest is the object whose file shares most folders with a path, nil when that does
// not decide: folders of environments hold objects of the same names. The files may be
// those of a revision.
func Closest(list []*model.Object, name, revision string) *model.Object {
	if len(list) == 1 {
		return list[0]
	}
	var best *model.Object
	most := -1
	for _, o := range list {
		switch n := together(strings.TrimPrefix(o.Origin.File, revision+":"), strings.TrimPrefix(name, revision+":")); {
		case n > most:
			best, most = o, n
		case n == most:
			best = nil
		}
	}
	return best
}

// Equal reports whether two objects have the same content; nil is none.
func Equal(a, b *model.Object) bool {
	if a == nil || b == nil {
		return a == b
	}
	x, err := a.Plain()
	y, problem := b.Plain()
	return err == nil && problem == nil && reflect.DeepEqual(x, y)
}

// together counts the folders that two paths share.
func together(a, b string) int {
	x, y := folders(a), folders(b)
	n := 0
	for n < len(x) && n < len(y) && x[n] == y[n] {
		n++
	}
	return n
}

func folders(name string) []string {
	if full, err := filepath.Abs(name); err == nil {
		name = full
	}
	return strings.Split(filepath.ToSlash(name), "/")
}

// Repository is the root of the git repository that holds a path, which need not
// exist any more, relative to the working directory.
func Repository(ctx context.Context, name string) (string, error) {
	dir, _, err := files.ExistingDir(name)
	if err != nil {
		return "", err
	}
	up, err := git.Run(ctx, dir, "rev-parse", "--show-cdup")
	if err != nil {
		return "", err
	}
	here, err := os.Getwd()
	if err != nil {
		return "", err
	}
	return filepath.Rel(here, filepath.Join(dir, up))
}

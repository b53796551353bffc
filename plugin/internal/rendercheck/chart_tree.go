package rendercheck

import (
	"context"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/helm"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/git"
	repofs "github.com/rollout-pin/kubectl-rollout-pin/internal/repo/revision"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/realpath"
)

// chartTree is the file system from which the Helm chart of a RenderPin file is loaded: a Flux artifact, a git
// commit, the work tree or, outside a repository, the whole disk.
type chartTree struct {
	files fs.FS
	// dir is the pin's folder as the user wrote it, and prefix its path in files.
	dir, prefix string
}

func (r Reader) chartTree(ctx context.Context, dir string) (chartTree, error) {
	if r.Artifact != nil {
		return chartTree{files: r.Artifact, dir: dir, prefix: dir}, nil
	}

	tree := chartTree{dir: dir}
	top, err := git.Run(ctx, dir, "rev-parse", "--show-toplevel")
	// Outside a git repository, read from the disk.
	if err != nil && r.Revision == "" {
		absolute, err := realpath.Abs(dir)
		if err != nil {
			return tree, err
		}
		root := filepath.VolumeName(absolute) + string(filepath.Separator)
		tree.files = os.DirFS(root)
		tree.prefix, err = filepath.Rel(root, absolute)
		return tree, err
	}

	tree.prefix, err = git.Run(ctx, dir, "rev-parse", "--show-prefix")
	if err != nil {
		return tree, err
	}

	// The working tree includes ignored files, because `helm dependency build` writes some.
	tree.files = repofs.Checkout(ctx, top)
	if r.Revision != "" {
		tree.files, err = repofs.Commit(ctx, top, r.Revision)
	}
	return tree, err
}

func (t chartTree) load(ctx context.Context, chartPath string, remote helm.Resolver) (*helm.Chart, error) {
	name := filepath.ToSlash(filepath.Join(t.prefix, chartPath))
	if !fs.ValidPath(name) {
		return nil, fmt.Errorf("the chart %s is outside the pin's repository; keep the pin with the chart", chartPath)
	}
	return helm.Load(ctx, t.files, name, remote)
}

func (t chartTree) displayPath(name string) string {
	relative, err := filepath.Rel(t.prefix, name)
	if err != nil {
		return name
	}
	return filepath.Join(t.dir, relative)
}

// withDisplayPath makes the file of an error relative to the working directory.
func (t chartTree) withDisplayPath(err error) error {
	if e, ok := helm.AsFault(err); ok && e.File != "" {
		e.File = t.displayPath(e.File)
	}
	return err
}

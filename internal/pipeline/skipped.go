package pipeline

import (
	"context"
	"os"
	"path"
	"path/filepath"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/discover"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/kustomize"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/revision"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/realpath"
)

// AddSkippedFiles finds changed manifests that a comparison of two folders or archives would overlook. The
// search for objects skips hidden folders, kustomize Components and the data files of charts. With
// `-f new --base old`, an edit of new/.hidden/pool.yaml is therefore added to c.Files, where later checks
// see it. A comparison of git revisions lists all changed files anyway.
func (c *Change) AddSkippedFiles(ctx context.Context, o Options, head, base Input) error {
	if len(head.Filenames) != len(base.Filenames) {
		return nil // the paths cannot be paired
	}
	c.Files = map[string]ChangedFile{}
	for i, inputPath := range head.Filenames {
		headFiles, err := openFiles(ctx, o, head, inputPath)
		if err != nil {
			return err
		}
		baseFiles, err := openFiles(ctx, o, base, base.Filenames[i])
		if err != nil {
			return err
		}
		if headFiles != nil && baseFiles != nil {
			c.addChangedSkippedFiles(filepath.ToSlash(inputPath), headFiles, baseFiles)
		}
	}
	return nil
}

func (c *Change) addChangedSkippedFiles(inputPath string, headFiles, baseFiles *render.Graph) {
	if !realpath.IsDir(inputPath) {
		inputPath += "!" // as positions name the members of an archive
	}
	for _, name := range lists.SortedUnique(slices.Concat(skippedFiles(headFiles, "."), skippedFiles(baseFiles, "."))) {
		if !headFiles.Tree.IsFile(name) && !c.Prune {
			continue // the head may be only an excerpt
		}
		if headFiles.Tree.ID(name) != baseFiles.Tree.ID(name) {
			c.Files[path.Join(inputPath, name)] = ChangedFile{name, headFiles, baseFiles}
		}
	}
}

// openFiles gives access to the files of a folder or a small archive, without discovering units. It
// returns nil for other input; a large archive is taken for a dump.
func openFiles(ctx context.Context, o Options, in Input, name string) (*render.Graph, error) {
	var files *revision.Tree
	switch info, err := os.Stat(name); {
	case err != nil: // a glob, or standard input
	case info.IsDir():
		files = revision.Directory(name)
	case revision.IsArchive(name) && info.Mode().IsRegular() && info.Size() <= MaxPipedArchive:
		files, _ = revision.ArchiveFile(name) // loading has reported what is wrong with it
	}
	if files == nil {
		return nil, nil
	}
	return o.Renderer().Graph(ctx, render.Input{Tree: files, Roots: []string{}, Ignored: in.Ignored})
}

func skippedFiles(g *render.Graph, dir string) []string {
	if isComponent(g, dir) {
		return lists.Filter(g.Tree.Files(dir), discover.IsManifest)
	}
	entries, _ := g.Tree.ReadDir(dir) // loading has reported what cannot be read
	var out []string
	for _, e := range entries {
		switch name := path.Join(dir, e.Name()); {
		case e.Name() == ".git":
		case discover.Hidden(e.Name()):
			out = append(out, lists.Filter(g.Tree.Files(name), discover.IsManifest)...)
		case e.IsDir():
			out = append(out, skippedFiles(g, name)...)
		case discover.IsManifest(name) && discover.IsChartData(g.Tree, name):
			out = append(out, name)
		}
	}
	return out
}

func isComponent(g *render.Graph, dir string) bool {
	file := g.Manifests(kustomize.File(g.Tree, dir))
	return file != nil && file.Document().Find("kind").Text() == "Component"
}

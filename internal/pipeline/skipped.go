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
)

// CompareSkipped adds to a comparison of two folders or archives the files that differ where
// discovery does not look: in hidden folders, in Components and among the files of charts. Two
// revisions list all files anyway.
func (c *Change) CompareSkipped(ctx context.Context, o Options, head, base Input) error {
	if len(head.Filenames) != len(base.Filenames) {
		return nil
	}
	c.Files = map[string]ChangedFile{}
	for i, named := range head.Filenames {
		now, err := withoutUnits(ctx, o, head, named)
		if err != nil {
			return err
		}
		before, err := withoutUnits(ctx, o, base, base.Filenames[i])
		if err != nil {
			return err
		}
		if now != nil && before != nil {
			c.addSkipped(filepath.ToSlash(named), now, before)
		}
	}
	return nil
}

func (c *Change) addSkipped(named string, now, before *render.Graph) {
	if !isDir(named) {
		named += "!" // as positions name the members of an archive
	}
	for _, name := range lists.Set(slices.Concat(skippedFiles(now, "."), skippedFiles(before, "."))) {
		if !now.Tree.IsFile(name) && !c.Prune {
			continue
		}
		if now.Tree.ID(name) != before.Tree.ID(name) {
			c.Files[path.Join(named, name)] = ChangedFile{name, now, before}
		}
	}
}

// withoutUnits gives access to the files of a folder or a small archive. It is nil for other
// input; a large archive is a dump.
func withoutUnits(ctx context.Context, o Options, in Input, name string) (*render.Graph, error) {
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

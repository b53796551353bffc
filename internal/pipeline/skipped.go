package pipeline

import (
	"context"
	"path"
	"path/filepath"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/discover"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/kustomize"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/revision"
)

// CompareSkipped adds to a comparison of two folders the files that differ where discovery
// does not look: in hidden folders and in Components. Two revisions list all files anyway.
func (c *Change) CompareSkipped(ctx context.Context, o Options, head, base Input) error {
	if len(head.Filenames) != len(base.Filenames) {
		return nil
	}
	c.Files = map[string]ChangedFile{}
	for i, headDir := range head.Filenames {
		if !isDir(headDir) || !isDir(base.Filenames[i]) {
			continue
		}
		now, err := unreadFolder(ctx, o, head, headDir)
		if err != nil {
			return err
		}
		before, err := unreadFolder(ctx, o, base, base.Filenames[i])
		if err != nil {
			return err
		}
		for _, name := range skippedFiles(before, ".") {
			remains := now.Tree.IsFile(name)
			if !remains && !c.Prune {
				continue
			}
			if remains && now.Tree.ID(name) == before.Tree.ID(name) {
				continue
			}
			c.Files[path.Join(filepath.ToSlash(headDir), name)] = ChangedFile{name, now, before}
		}
	}
	return nil
}

// unreadFolder gives access to the files of a folder without looking for units.
func unreadFolder(ctx context.Context, o Options, in Input, dir string) (*render.Graph, error) {
	return o.Renderer().Graph(ctx, render.Input{Tree: revision.Directory(dir), Roots: []string{}, Ignored: in.Ignored})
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
		}
	}
	return out
}

func isComponent(g *render.Graph, dir string) bool {
	file := g.Manifests(kustomize.File(g.Tree, dir))
	return file != nil && file.Document().Find("kind").Text() == "Component"
}

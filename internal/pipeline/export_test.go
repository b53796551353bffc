package pipeline

import (
	"context"
	"path"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/revision"
)

// RevisionsOf is LoadRevisions without git.
func RevisionsOf(ctx context.Context, o Options, head, base *revision.Tree) (*Revisions, error) {
	input := func(t *revision.Tree) render.Input {
		return render.Input{Tree: t, Paths: []string{"."}, Variables: map[string]string{}, Display: func(name string) string { return name }}
	}
	r := &Revisions{Head: new(Side), Base: new(Side), Files: map[string]ChangedFile{}}
	return r, r.addRepository(ctx, o.Renderer(), input(head), input(base), "main")
}

// RevisionsBelow is RevisionsOf for "-f folder": the rest of the repository is context.
func RevisionsBelow(ctx context.Context, o Options, head, base *revision.Tree, folder string) (*Revisions, error) {
	l := &location{root: "repository", cwd: ".", isGit: true, named: []namedPath{{folder, folder}}}
	in := Input{Recursive: true, Context: true, Variables: map[string]string{}, Ignored: func(name string) bool { return path.Base(name) == "ignored.yaml" }}
	r := &Revisions{Head: new(Side), Base: new(Side), Files: map[string]ChangedFile{}}
	return r, r.addRepository(ctx, o.Renderer(), l.revisionInput(in, head), l.revisionInput(in, base), "main")
}

// Rules whose inputs are easier to state than to render.
var (
	Touched = unitOrDeliveryChanges
	Builds  = wouldBuild
)

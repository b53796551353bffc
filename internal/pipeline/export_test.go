package pipeline

import (
	"context"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/revision"
)

// RevisionsOf is LoadRevisions without git.
func RevisionsOf(ctx context.Context, o Options, head, base *revision.Tree) (*Revisions, error) {
	input := func(t *revision.Tree) render.Input {
		return render.Input{Tree: t, Paths: []string{"."}, Variables: map[string]string{}, Display: func(name string) string { return name }}
	}
	r := &Revisions{Head: new(Side), Base: new(Side), Files: map[string]ChangedFile{}}
	return r, r.add(ctx, o.Renderer(), input(head), input(base), "main")
}

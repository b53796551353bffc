package pipeline

import (
	"context"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/revision"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/gctune"
)

// History loads many revisions of one folder in a git repository. They share a renderer, so
// a file is parsed, and most units are rendered, once for as long as they stay the same.
type History struct {
	location *location
	renderer *render.Renderer
	commits  *revision.Commits
}

// OpenHistory prepares to read a folder until ctx ends.
func OpenHistory(ctx context.Context, o Options, folder string) (*History, error) {
	gctune.ExpectGarbage()
	locations, err := locate([]string{folder})
	if err != nil {
		return nil, err
	}
	l := locations[0]
	if !l.isGit {
		return nil, manifest.Errorf(model.Position{File: folder}, "is not in a git repository")
	}
	return &History{location: l, renderer: l.newRenderer(ctx, o), commits: revision.OpenCommits(ctx, l.root)}, nil
}

// Revisions is LoadRevisions with a commit in place of the work tree.
func (h *History) Revisions(ctx context.Context, head, base Input, commit, parent string) (*Revisions, error) {
	before, err := h.commits.Tree(parent)
	if err != nil {
		return nil, err
	}
	now, err := h.commits.Tree(commit)
	if err != nil {
		return nil, err
	}
	h.renderer.ForgetBuilds()
	out := &Revisions{Head: new(Side), Base: new(Side), Files: map[string]ChangedFile{}}
	headInput := withExistingReleases(h.location.revisionInput(head, now))
	baseInput := withExistingReleases(h.location.revisionInput(base, before))
	return out, out.addRepository(ctx, h.renderer, headInput, baseInput, parent)
}

// WorkTree renders the folder as it is on disk.
func (h *History) WorkTree(ctx context.Context, in Input) (*Side, error) {
	t, err := revision.WorkTree(ctx, h.location.root)
	if err != nil {
		return nil, err
	}
	h.renderer.ForgetBuilds()
	side := new(Side)
	if err := side.addGraph(ctx, h.renderer, h.location.revisionInput(in, t)); err != nil {
		return nil, err
	}
	return side, side.Render(isSelected)
}

package pipeline

import (
	"cmp"
	"context"
	"errors"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/revision"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/gctune"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// Revisions are the work tree and a git revision of the same paths.
type Revisions struct {
	Head, Base *Side
	// Files are those that differ, by the name that the user would give them.
	Files map[string]ChangedFile

	// ref names the base.
	ref     string
	repairs []Repair
}

// LoadRevisions finds the units of the work tree and of ref. Compare renders them. The
// revisions can be read until ctx ends.
func LoadRevisions(ctx context.Context, o Options, head, base Input, ref string) (*Revisions, error) {
	return NewSeries(o).Load(ctx, head, base, ref)
}

// Series loads the work tree with one revision after another. They share their renderers, so
// most units are rendered once for as long as they stay the same.
type Series struct {
	options Options
	// renderers has one for each repository, by its top folder.
	renderers map[string]*render.Renderer
}

// NewSeries starts a series whose revisions are all read with the same options.
func NewSeries(o Options) *Series {
	return &Series{options: o, renderers: map[string]*render.Renderer{}}
}

func (s *Series) renderer(ctx context.Context, l *location) *render.Renderer {
	r, known := s.renderers[l.top]
	if known {
		r.ForgetBuilds()
		return r
	}
	r = l.renderer(ctx, s.options)
	s.renderers[l.top] = r
	return r
}

// Load is LoadRevisions for the next revision. The contexts of earlier calls must not have
// ended, since the renderers may still read from their revisions.
func (s *Series) Load(ctx context.Context, head, base Input, ref string) (*Revisions, error) {
	gctune.ExpectGarbage()
	locations, err := locate(lists.Filter(append([]string{head.Kustomize}, head.Filenames...), func(name string) bool { return name != "" }))
	if err != nil {
		return nil, err
	}
	out := &Revisions{Head: new(Side), Base: new(Side), Files: map[string]ChangedFile{}}
	for _, l := range locations {
		now, before, err := l.trees(ctx, ref)
		if err != nil {
			return nil, err
		}
		if err := errors.Join(lists.Map(l.named, func(p namedPath) error { return head.Check(p.typed) })...); err != nil {
			return nil, err
		}
		for _, p := range l.takeArchives() {
			a, headErr := head.archive(now, p)
			b, baseErr := base.archive(before, p)
			if err = cmp.Or(headErr, baseErr); err == nil {
				err = out.add(ctx, s.options.Renderer(), a, b, ref)
			}
			if err != nil {
				return nil, err
			}
		}
		if len(l.named) == 0 {
			continue
		}
		if err := out.add(ctx, s.renderer(ctx, l), l.input(head, now), l.input(base, before), ref); err != nil {
			return nil, err
		}
	}
	return out, nil
}

func (l *location) trees(ctx context.Context, ref string) (now, before *revision.Tree, err error) {
	at := model.Position{File: l.named[0].typed}
	if !l.git {
		return nil, nil, manifest.Errorf(at, "is not in a git repository")
	}
	if now, err = revision.WorkTree(ctx, l.top); err != nil {
		return nil, nil, manifest.Errorf(at, "is in no git repository that can be read: %v", err)
	}
	if before, err = revision.Commit(ctx, l.top, ref); err != nil {
		return nil, nil, manifest.Errorf(at, "%v", err)
	}
	disk := revision.Directory(l.top)
	if err := l.expand(disk, before); err != nil {
		return nil, nil, err
	}
	if ignored := lists.Filter(l.paths(), func(name string) bool { return !now.Exists(name) && disk.Exists(name) }); len(ignored) > 0 {
		now, err = revision.WorkTree(ctx, l.top, ignored...)
	}
	return now, before, err
}

func (r *Revisions) add(ctx context.Context, renderer *render.Renderer, head, base render.Input, ref string) error {
	r.ref = ref
	changed := revision.Diff(base.Tree, head.Tree)
	head.Other, base.Other, base.Prefix = base.Tree, head.Tree, ref+":"
	matchReleases(&head, &base)
	// The base comes first: its URLs decide which hosts the head may contact.
	if err := cmp.Or(r.Base.add(ctx, renderer, base), r.Head.add(ctx, renderer, head)); err != nil {
		return err
	}
	last := len(r.Head.Graphs) - 1
	for _, name := range changed {
		r.Files[head.Display(name)] = ChangedFile{name, r.Head.Graphs[last], r.Base.Graphs[last]}
	}
	return nil
}

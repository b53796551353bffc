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

// Revisions are the work tree (the head) and a git revision (the base) of the same paths.
type Revisions struct {
	Head, Base *Side
	// Files are the files that differ, by their display names.
	Files map[string]ChangedFile

	// ref is the git revision of the base.
	ref     string
	repairs []Repair
}

// LoadRevisions finds the units of the work tree and of ref. Compare renders them. The
// revisions can be read until ctx ends.
func LoadRevisions(ctx context.Context, o Options, head, base Input, ref string) (*Revisions, error) {
	return NewSeries(o).Load(ctx, head, base, ref)
}

// Series compares the work tree with one revision after another. The revisions share renderers, so most
// unchanged units are rendered only once.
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
	r, known := s.renderers[l.root]
	if known {
		r.ForgetBuilds()
		return r
	}
	r = l.newRenderer(ctx, s.options)
	s.renderers[l.root] = r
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
		headTree, baseTree, err := l.openTrees(ctx, ref)
		if err != nil {
			return nil, err
		}
		if err := errors.Join(lists.Map(l.named, func(p namedPath) error { return head.Check(p.typed) })...); err != nil {
			return nil, err
		}

		// An archive that is committed to the repository is compared like a repository of its own.
		for _, p := range l.takeArchives() {
			headArchive, headErr := head.archiveInput(headTree, p)
			baseArchive, baseErr := base.archiveInput(baseTree, p)
			if err := cmp.Or(headErr, baseErr); err != nil {
				return nil, err
			}
			if err := out.addRepository(ctx, s.options.Renderer(), headArchive, baseArchive, ref); err != nil {
				return nil, err
			}
		}
		if len(l.named) == 0 { // It had only archives.
			continue
		}
		if err := out.addRepository(ctx, s.renderer(ctx, l), l.revisionInput(head, headTree), l.revisionInput(base, baseTree), ref); err != nil {
			return nil, err
		}
	}
	return out, nil
}

// openTrees opens the work tree and the tree at ref, and expands the globs among the named paths.
func (l *location) openTrees(ctx context.Context, ref string) (head, base *revision.Tree, err error) {
	at := model.Position{File: l.named[0].typed}
	if !l.isGit {
		return nil, nil, manifest.Errorf(at, "is not in a git repository")
	}
	if head, err = revision.WorkTree(ctx, l.root); err != nil {
		return nil, nil, manifest.Errorf(at, "is not in a readable git repository: %v", err)
	}
	if base, err = revision.Commit(ctx, l.root, ref); err != nil {
		return nil, nil, manifest.Errorf(at, "%v", err)
	}
	disk := revision.Directory(l.root)
	if err := l.expandGlobs(disk, base); err != nil {
		return nil, nil, err
	}
	// A path that the user named counts even if git ignores it.
	if ignored := lists.Filter(l.paths(), func(name string) bool { return !head.Exists(name) && disk.Exists(name) }); len(ignored) > 0 {
		head, err = revision.WorkTree(ctx, l.root, ignored...)
	}
	return head, base, err
}

// addRepository discovers the units of both sides of one repository or archive, and records its changed files.
func (r *Revisions) addRepository(ctx context.Context, renderer *render.Renderer, head, base render.Input, ref string) error {
	r.ref = ref
	changed := revision.Diff(base.Tree, head.Tree)
	head.Other, base.Other = base.Tree, head.Tree
	base.Prefix = ref + ":" // positions in the base read "main:a.yaml"
	matchReleases(&head, &base)
	// The base comes first: its URLs decide which hosts the head may contact.
	if err := cmp.Or(r.Base.addGraph(ctx, renderer, base), r.Head.addGraph(ctx, renderer, head)); err != nil {
		return err
	}
	last := len(r.Head.Graphs) - 1
	for _, name := range changed {
		r.Files[head.Display(name)] = ChangedFile{name, r.Head.Graphs[last], r.Base.Graphs[last]}
	}
	return nil
}

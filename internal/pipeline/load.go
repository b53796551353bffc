package pipeline

import (
	"context"
	"path"
	"path/filepath"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/ownership"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/discover"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/git"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/revision"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// Load reads and renders one side. Input that needs no rendering is only streamed, so
// dumps of any size stay cheap.
func Load(ctx context.Context, o Options, in Input) (*Side, error) {
	if in.Kustomize != "" {
		side, err := load(ctx, o, in, inputs{paths: []string{in.Kustomize}})
		if err != nil {
			return nil, err
		}
		return side, side.Render(isSelected)
	}

	streamed, err := in.Stream(ctx)
	if err != nil {
		return nil, err
	}
	named, err := streamed.classify()
	if err != nil {
		return nil, err
	}
	plain := &Side{Plain: streamed.Objects, markedPipes: streamed.markedPipes(named.streams)}
	needsRendering := streamed.Unrendered || namesRelease(named.paths, in.Releases)
	if in.Variables != nil && definesUnits(streamed.Objects) {
		needsRendering = true
	}
	if !needsRendering {
		if err := firstFault(named.archives); err != nil {
			return nil, err
		}
		if !in.Context || !mayBeDelivered(ctx, named.paths) {
			return plain, nil
		}
	}

	side, err := load(ctx, o, in, named)
	if err != nil {
		return nil, err
	}
	if !needsRendering && !slices.ContainsFunc(side.Selected(), isRendered) {
		return plain, nil // nothing around the named folders delivers them
	}
	if len(named.streams) > 0 {
		piped, err := fromObjects(ctx, o, streamed.objectsOf(named.streams...))
		if err != nil {
			return nil, err
		}
		if len(side.Graphs) == 0 {
			piped.Graphs[0].Stats = streamed.Objects.Stats()
		}
		side.Graphs, side.markedPipes = append(side.Graphs, piped.Graphs...), plain.markedPipes
	}
	return side, side.Render(isSelected)
}

func isSelected(u *render.Unit) bool { return u.Selected }

func isRendered(u *render.Unit) bool { return u.Kind != string(discover.Manifests) }

// FromSnapshot makes a side of objects that belong to no repository.
func FromSnapshot(ctx context.Context, o Options, s *model.Snapshot) (*Side, error) {
	if !definesUnits(s) {
		return &Side{Plain: s}, nil
	}
	return fromObjects(ctx, o, s.Every())
}

func fromObjects(ctx context.Context, o Options, objects []*model.Object) (*Side, error) {
	g, err := o.Renderer().Graph(ctx, render.Input{Tree: revision.FromFiles(nil), Objects: objects, Roots: []string{}})
	if err != nil {
		return nil, err
	}
	side := &Side{Graphs: []*render.Graph{g}, ctx: ctx}
	return side, side.Render(func(*render.Unit) bool { return true })
}

// definesUnits reports whether manifests deliver others.
func definesUnits(s *model.Snapshot) bool {
	kinds := lists.Filter(s.Kinds(), manifest.DefinesUnit)
	return len(kinds) > 0 && slices.ContainsFunc(s.Every(kinds...), deliversOthers)
}

// deliversOthers is false for a unit in a dump, which has the delivered objects already.
func deliversOthers(o *model.Object) bool {
	return manifest.IsUnit(o) && !ownership.Stored(o)
}

// mayBeDelivered reports whether a named folder is a tracked part of a larger repository.
func mayBeDelivered(ctx context.Context, names []string) bool {
	locations, _ := locate(lists.Filter(names, isDir)) // the folders were just read
	return slices.ContainsFunc(locations, func(l *location) bool {
		if !l.git || slices.Contains(l.paths(), ".") {
			return false
		}
		tracked, _ := git.Run(ctx, l.top, append([]string{"ls-files", "--"}, l.paths()...)...)
		return tracked != ""
	})
}

func load(ctx context.Context, o Options, in Input, named inputs) (*Side, error) {
	side := new(Side)
	for _, archive := range named.archives {
		content, err := archive.unpack()
		if err != nil {
			return nil, manifest.Errorf(model.Position{File: archive.Name}, "%v", err)
		}
		if err := side.add(ctx, o.Renderer(), in.unpacked(content, path.Clean(filepath.ToSlash(archive.Name)))); err != nil {
			return nil, err
		}
	}
	locations, err := locate(named.paths)
	if err != nil {
		return nil, err
	}
	for _, l := range locations {
		if err := l.expand(revision.Directory(l.top)); err != nil {
			return nil, err
		}
		if in.Kustomize != "" && !isDir(in.Kustomize) {
			return nil, manifest.Errorf(model.Position{File: in.Kustomize}, "not a directory")
		}
		if err := side.add(ctx, l.renderer(ctx, o), l.describe(in, l.current(ctx, in))); err != nil {
			return nil, err
		}
	}
	return side, nil
}

func (s *Source) unpack() (*revision.Tree, error) {
	if s.Form == PipedArchive {
		return revision.Archive(s.Data)
	}
	return revision.ArchiveFile(s.Name)
}

// current is the location as it is on disk. Around the named paths, what git ignores is left out.
func (l *location) current(ctx context.Context, in Input) *revision.Tree {
	if !l.git {
		return revision.Directory(l.top, l.paths()...)
	}
	if in.Context && in.Kustomize == "" {
		if t, err := revision.WorkTree(ctx, l.top, l.paths()...); err == nil {
			return t
		}
	}
	return revision.Directory(l.top)
}

func (s *Side) add(ctx context.Context, r *render.Renderer, in render.Input) error {
	g, err := r.Graph(ctx, in)
	s.Graphs, s.ctx = append(s.Graphs, g), ctx
	return err
}

package source

import (
	"bytes"
	"context"
	"errors"
	"io/fs"
	"maps"
	"path/filepath"
	"slices"

	"go.yaml.in/yaml/v3"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/source/internal/files"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/source/internal/input"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/source/internal/yamlscan"
)

// Pipeline translates the options for package pipeline, which renders the units (Flux and Argo CD
// objects, charts and kustomizations) of a repository. It is for this module's commands; other programs
// call Load.
func (o Options) Pipeline() (pipeline.Options, pipeline.Input) {
	if wanted := o.Kinds; wanted != nil && o.Variables != nil {
		o.Kinds = withRenderKinds(wanted)
	}
	options := pipeline.Options{Parse: newFileParser(withRenderKinds(o.Kinds), o.Limits), Namespace: o.Namespace}
	in := pipeline.Input{
		Filenames: o.Filenames, Kustomize: o.Kustomize, Recursive: o.Recursive, Context: o.Follow,
		Ignored: func(name string) bool { return files.Ignored(o.Ignore, name) }, Stream: o.stream, Check: files.RefusePatch,
	}
	if v := o.Variables; v != nil {
		// Rendering adds secret values to v.secrets while it also looks them up, so the lookups get a
		// copy.
		in.Variables, in.Secret = v.given, (&Variables{secrets: maps.Clone(v.secrets)}).isSecret
		options.Conceal = v.addSecret
	}
	return options, in
}

// withRenderKinds extends a kind filter by the kinds that define units or hold their values.
func withRenderKinds(wanted func(model.GroupKind) bool) func(model.GroupKind) bool {
	if wanted == nil {
		return nil
	}
	return func(gk model.GroupKind) bool {
		return wanted(gk) || manifest.ContentOf(gk).Has(manifest.Definitions|manifest.Values)
	}
}

// renderSnapshot renders the units that the options name, and returns their objects of the wanted
// kinds.
func (o Options) renderSnapshot(ctx context.Context) (*model.Snapshot, error) {
	ctx, done := context.WithCancel(ctx)
	defer done()
	side, err := o.loadSide(ctx)
	if err != nil {
		return nil, err
	}
	for _, u := range side.Selected() {
		for _, gap := range u.Gaps {
			// A gap is a part that could not be rendered. It is always an error in the folder of --kustomize.
			isNamedKustomization := o.Kustomize != "" && u.Definition == nil
			if isNamedKustomization || !o.Tolerant && pipeline.IsFatalGap(u, gap) {
				return nil, pipeline.Fault(u, gap)
			}
		}
		if o.Variables != nil && u.Definition != nil {
			o.Variables.renderedUnits[u.Definition.Origin.File+" "+u.Name] = u.Rendered()
		}
	}

	// Drop the kinds that were read only for rendering.
	s := side.Snapshot()
	if o.Kinds == nil || !slices.ContainsFunc(s.Kinds(), func(gk model.GroupKind) bool { return !o.Kinds(gk) }) {
		return s, nil
	}
	return s.Without(func(object *model.Object) bool { return !o.Kinds(object.GroupKind()) && !hasAmbiguousKind(object) }), nil
}

// loadSide renders the working tree, or else the git revision. Plain manifests at a revision are read
// without rendering, which is faster.
func (o Options) loadSide(ctx context.Context) (*pipeline.Side, error) {
	options, in := o.Pipeline()
	if o.Revision == "" {
		return pipeline.Load(ctx, options, in)
	}
	if o.Kustomize == "" {
		s, err := in.Stream(ctx)
		if err != nil {
			return &pipeline.Side{Plain: s.Objects}, err
		}
		needsRendering := s.Unrendered || o.Variables != nil && slices.ContainsFunc(s.Objects.Kinds(), manifest.DefinesUnit)
		if !needsRendering {
			return &pipeline.Side{Plain: s.Objects}, nil
		}
	}
	// LoadRevisions loads two sides, of which only the base (the revision) is needed here.
	both, err := pipeline.LoadRevisions(ctx, options, in, in, o.Revision)
	if errors.Is(err, fs.ErrNotExist) && o.Kustomize != "" {
		return new(pipeline.Side), nil
	} else if err != nil {
		return nil, err
	}
	return both.Base, both.Base.Render(func(u *render.Unit) bool { return u.Selected })
}

// sendKustomization sends the objects of a kustomization as text, for Documents.
func (o Options) sendKustomization(ctx context.Context, to *yamlscan.Stream) error {
	o.Kinds, o.Variables = nil, nil
	name := filepath.Clean(o.Kustomize)
	f := &yamlscan.File{Name: filepath.ToSlash(name), Rendered: true}
	s, err := Load(ctx, o)
	if err != nil {
		return to.Fail(ctx, f, input.FileError(name, err))
	}

	var text bytes.Buffer
	encoder := yaml.NewEncoder(&text)
	for _, object := range s.Every() {
		if err := encoder.Encode(object.Node()); err != nil {
			return to.Fail(ctx, f, input.FileError(name, err))
		}
	}
	return to.Send(ctx, f, &text)
}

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
// objects, charts and kustomizations) of a repository.
func (o Options) Pipeline() (pipeline.Options, pipeline.Input) {
	if o.rendersGitOpsObjects() {
		o.Kinds = withRenderKinds(o.Kinds) // so that o.stream, below, keeps them too
	}
	options := pipeline.Options{Parse: newFileParser(withRenderKinds(o.Kinds), o.MachineKinds, o.Limits), Kinds: o.MachineKinds, Namespace: o.Namespace}
	in := pipeline.Input{
		Filenames: o.Filenames,
		Kustomize: o.Kustomize,
		Recursive: o.Recursive,
		Context:   o.Follow, // also read the rest of the repository
		Ignored:   func(name string) bool { return files.Ignored(o.Ignore, name) },
		Stream:    o.stream, // reads plain manifests, without rendering
		Check:     files.RefusePatch,
	}
	if v := o.Variables; v != nil {
		// Rendering adds secret values to v.secrets while it also looks them up, so the lookups get a
		// copy.
		beforeRendering := &Variables{secrets: maps.Clone(v.secrets)}
		in.Variables = v.given
		in.Secret = beforeRendering.isSecret
		options.Conceal = v.addSecret
	}
	return options, in
}

// rendersGitOpsObjects reports whether Flux and Argo CD objects among plain manifests are to be rendered. A
// caller asks for that by setting Variables, even without any values.
func (o Options) rendersGitOpsObjects() bool { return o.Variables != nil }

// withRenderKinds extends a kind filter by what rendering reads, such as HelmReleases and the ConfigMaps
// with their values. A nil filter already allows everything.
func withRenderKinds(wanted func(model.GroupKind) bool) func(model.GroupKind) bool {
	if wanted == nil {
		return nil
	}
	return func(gk model.GroupKind) bool {
		return wanted(gk) || manifest.ContentOf(gk).Has(manifest.Definitions|manifest.ConfigMapsAndSecrets)
	}
}

// renderSnapshot renders the units that the options name, and returns their objects of the wanted
// kinds.
func (o Options) renderSnapshot(ctx context.Context) (*model.Snapshot, error) {
	ctx, done := context.WithCancel(ctx)
	defer done()
	rendered, err := o.renderRepository(ctx)
	if err != nil {
		return nil, err
	}
	for _, unit := range rendered.Selected() {
		if err := o.checkRendered(unit); err != nil {
			return nil, err
		}
	}
	return o.onlyWantedKinds(rendered.Snapshot()), nil
}

// checkRendered examines the gaps of a unit: the parts that could not be rendered, such as a remote chart.
// In the folder of --kustomize, every gap is an error. Elsewhere only a fatal one is, unless Tolerant is set.
func (o Options) checkRendered(unit *render.Unit) error {
	isNamedKustomization := o.Kustomize != "" && unit.Definition == nil
	for _, gap := range unit.Gaps {
		if isNamedKustomization || (!o.Tolerant && pipeline.IsFatalGap(unit, gap)) {
			return pipeline.Fault(unit, gap)
		}
	}
	return nil
}

// onlyWantedKinds drops the objects that were read only for rendering. It keeps one that has the key kind
// or apiVersion twice, since either value may apply.
func (o Options) onlyWantedKinds(s *model.Snapshot) *model.Snapshot {
	isUnwanted := func(gk model.GroupKind) bool { return !o.Kinds(gk) }
	if o.Kinds == nil || !slices.ContainsFunc(s.Kinds(), isUnwanted) {
		return s
	}
	return s.Without(func(object *model.Object) bool { return isUnwanted(object.GroupKind()) && !hasAmbiguousKind(object) })
}

// renderRepository renders the working tree, or else the git revision. Package pipeline compares two
// states of a repository, and so calls each a Side.
func (o Options) renderRepository(ctx context.Context) (*pipeline.Side, error) {
	options, in := o.Pipeline()
	if o.Revision == "" {
		return pipeline.Load(ctx, options, in)
	}

	// Try to read the revision as plain manifests, which is faster.
	if o.Kustomize == "" {
		plain, err := in.Stream(ctx)
		if err != nil || !o.needsRendering(plain) {
			return &pipeline.Side{Plain: plain.Objects}, err
		}
	}

	// LoadRevisions loads both the working tree and the revision. Only the latter, Base, is needed.
	both, err := pipeline.LoadRevisions(ctx, options, in, in, o.Revision)
	switch {
	case errors.Is(err, fs.ErrNotExist) && o.Kustomize != "":
		return new(pipeline.Side), nil // A kustomization that the revision lacks counts as empty.
	case err != nil:
		return nil, err
	}
	return both.Base, both.Base.Render(func(u *render.Unit) bool { return u.Selected })
}

// needsRendering reports whether reading skipped a chart or kustomization, or found Flux or Argo CD
// objects to render.
func (o Options) needsRendering(plain pipeline.Streamed) bool {
	if plain.Unrendered {
		return true
	}
	return o.rendersGitOpsObjects() && slices.ContainsFunc(plain.Objects.Kinds(), manifest.DefinesUnit)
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

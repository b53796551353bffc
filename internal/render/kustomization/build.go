// Package kustomization plans the build of a folder with kustomize, together with its remote
// parts and charts. Package kustomize does the build.
package kustomization

import (
	"errors"
	"fmt"
	"path"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wording"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/kustomize"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// Options say what Flux or Argo CD changes about a build.
type Options struct {
	// Root, if present, replaces the folder's kustomization.
	Root model.Value
	// Patches are the patches of the Flux or Argo CD object, which Root includes. They give positions.
	Patches []model.Value
	// ByFlux is true for kustomize-controller, which runs neither plugins nor Helm.
	ByFlux bool
	// FindSubstitutionErrors, if set, returns the errors at which Flux's postBuild would stop in an object.
	FindSubstitutionErrors func(*model.Object) []render.Stop
}

// folderBuild is the planned build of a folder. An omitted part is one that kustomize may not read
// itself, such as a remote base. It is either supplied to the build, or becomes a gap (an unrendered part).
type folderBuild struct {
	recipe  *render.Recipe
	source  *render.Source
	options Options
	plan    *kustomize.Plan
	// definitionInputs are the controller's settings, which apply to omitted parts too.
	definitionInputs []string
	// suppliers and namedFiles have an entry for each omitted part. A supplier may be nil.
	suppliers  []supplier
	namedFiles [][]string
}

// Plan records the files of a kustomization as inputs of a unit, and adds the step that builds it.
func Plan(r *render.Recipe, s *render.Source, dir string, options Options) {
	plan := kustomize.Load(s.Tree, r.Graph.Store(), dir, options.Root)
	b := &folderBuild{recipe: r, source: s, options: options, plan: plan, definitionInputs: r.Approval().Texts()}
	r.BuildsFrom(s, dir)
	r.Read(s, plan.Inputs...)
	r.Content |= plan.Content // the classes of objects that the build may output
	r.Cyclic = plan.Cyclic
	if len(plan.Omitted) > 0 && plan.TargetsPools() {
		r.NoteTargetedPools()
	}
	// Each omitted part is an input of the unit, and so are the files that a plugin's configuration names.
	for _, o := range plan.Omitted {
		r.RecordInput(o.Digest)
		if o.Wrapped != nil {
			r.RecordInCacheKey(fmt.Sprint(*o.Wrapped))
		}
		var named []string
		if s.Label == "" {
			named = r.Graph.NamedIn(o.Plugin, path.Dir(o.File))
		}
		r.OwnForPart(named)
		b.namedFiles = append(b.namedFiles, named)
		b.suppliers = append(b.suppliers, supplierOf(r, s, o, options))
	}
	if options.ByFlux {
		b.reportPluginsFluxRefuses()
	}
	plan.KeepVariables = options.FindSubstitutionErrors != nil
	planRemotePatches(r, plan)
	planGeneratorFiles(r, s, plan)
	r.AddStep(b.run)
}

// run supplies the omitted parts that are available, builds the folder, and adds the result to out.
func (b *folderBuild) run(out *render.Output) {
	folderOutput := new(render.Output)
	for i, o := range b.plan.Omitted {
		if gap, missing := b.supplyOmittedPart(o, b.suppliers[i]); missing {
			gap.MayRead.Files = b.namedFiles[i]
			folderOutput.Gaps = append(folderOutput.Gaps, gap.AsOmittedPart())
		}
	}
	g := b.recipe.Graph
	var patches []model.Source
	for _, patch := range b.options.Patches {
		text := patch.Get("patch")
		patches = append(patches, kustomize.InlinePatch(g.Tree, g.Store(), b.recipe.Definition().At(text), text.Text())...)
	}
	built, err := b.plan.Build(patches)
	folderOutput.Add(built.Objects)
	for i, gap := range folderOutput.Gaps {
		folderOutput.Gaps[i] = gap.WithEdits(built.Edits[gap.Position], built.Objects)
	}
	b.reportSubstitutionErrors(built, out)
	if err != nil {
		folderOutput.Gaps = append(folderOutput.Gaps, b.failureGap(err, folderOutput.Gaps))
	}
	out.Merge(folderOutput, b.source)
}

func (b *folderBuild) reportPluginsFluxRefuses() {
	entries := b.plan.Plugins()
	if !b.source.Partial {
		entries = append(entries, b.plan.MissingValidators()...)
	}

	for _, entry := range entries {
		b.recipe.PlanStop(b.source, render.Stop{
			Position: entry.Position, Kind: render.UsesPlugin, Subject: entry.Name,
			Reason: wording.Unstored("Flux runs no kustomize plugins, functions or helmCharts"),
			How:    "remove the entry, or move it to an overlay that only CI builds",
		})
	}
}

func (b *folderBuild) reportSubstitutionErrors(built kustomize.Result, out *render.Output) {
	if b.options.FindSubstitutionErrors == nil {
		return
	}

	objects := slices.Clone(built.Objects)
	for _, o := range built.Skipped {
		if o.WithVariables != nil {
			objects = append(objects, o.WithVariables)
		}
	}
	for _, stop := range lists.FlatMap(objects, b.options.FindSubstitutionErrors) {
		out.AddStop(b.source, stop)
	}
}

// supplyOmittedPart downloads or renders an omitted part for the build. If it cannot, it returns the
// part's gap.
func (b *folderBuild) supplyOmittedPart(o kustomize.Omission, supply supplier) (gap render.Gap, missing bool) {
	gap = render.UnsupportedGap(o.Reason.String())
	gap.Name = o.Name
	if o.Missing {
		gap.Advice.Remedy = "commit that file, or remove its entry from the kustomization"
	}
	if supply != nil {
		err := supply(b.plan)
		if err == nil {
			return render.Gap{}, false
		}
		if errors.Is(err, errUnrelated) {
			gap.Advice.Remedy = render.DownloadIt
		} else {
			gap = render.UnavailableGap(err)
		}
	}
	if o.Missing && b.source.Label == "" {
		gap.Err = &render.MissingFileError{Name: path.Join(path.Dir(o.File), o.Name)}
	}
	gap.Kind = gapKindOf(o)
	if o.Wrapped != nil { // a PolicyGenerator, whose objects are known without running it
		gap.Extent, gap.Listed = render.OnlyListed, o.Wrapped.Objects
	}
	gap.Position = o.Position
	gap.Digests.Inputs = manifest.Hash(append(b.definitionInputs, o.Digest)...)
	if b.isMissingForRealBuild(o) {
		gap.Cause = render.Broken
	}
	return gap, true
}

func gapKindOf(o kustomize.Omission) render.GapKind {
	canDownload := o.Base != nil || o.URL != ""
	switch {
	case o.Transformer:
		return render.TransformerOmitted
	case o.Component && canDownload:
		return render.ComponentOmitted
	case o.Component:
		return render.ComponentUnsupported
	case canDownload:
		return render.ResourceOmitted
	}
	return render.OrdinaryGap
}

// isMissingForRealBuild reports whether the real build lacks a file too. Without a controller, or a
// base revision that has it, the file may be one that is kept out of git.
func (b *folderBuild) isMissingForRealBuild(o kustomize.Omission) bool {
	other := b.recipe.Graph.Other
	switch {
	case !o.Missing, b.source.Partial, other == nil:
		return false
	case b.recipe.Definition() != nil:
		return true
	}
	return other.Exists(path.Join(path.Dir(o.File), o.Name))
}

// failureGap is the gap of a build that fails, perhaps because of the omitted parts.
func (b *folderBuild) failureGap(err *manifest.Error, omitted []render.Gap) render.Gap {
	gap := render.BrokenGap(err).AsFailedBuild()
	gap.Advice.Remedy = "repair the file"
	switch {
	case b.plan.Err == nil && len(b.plan.Omitted) > 0, b.plan.Remote:
		gap.Cause = render.Unavailable // it may build together with what was omitted
	case b.recipe.Definition() == nil && b.recipe.Graph.Store().File(b.source.Tree, err.File).Template:
		gap.Cause = render.Unavailable // it may build after a templating step
	}
	if b.plan.Err == nil && len(omitted) > 0 && omitted[0].Cause != render.Broken {
		gap.Reason = omitted[0].Reason + ", and without that part " + gap.Reason
		gap.Advice.Remedy = omitted[0].Advice.Remedy
		gap.Kind = omitted[0].Kind
		gap.Err = omitted[0].Err
	}
	if b.plan.Remote {
		gap.Advice.Remedy = "run with --fetch to download what is missing, or give a local copy with --source"
	}
	return gap
}

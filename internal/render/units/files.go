package units

import (
	"errors"
	"path"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/kustomization"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/revision"
)

// This file handles what is found in a repository without a Flux or Argo CD object that applies it. Each function
// fills a recipe with the files to read, the steps that produce objects, and a gap for what cannot be rendered.

// planManifestFile plans a file of plain manifests.
func planManifestFile(r *render.Recipe, file string) {
	g := r.Graph
	f := g.Store().File(g.Tree, file)
	r.Read(g.WorkTree(), file)
	r.Content = f.Content // the categories of its objects
	r.Immediate = true    // the file is parsed, so deferring the step would save nothing

	hasErrorInRelevantObject, exceedsParserLimit := f.Relevant, f.Unsafe
	if hasErrorInRelevantObject || exceedsParserLimit {
		r.AddGap(unparsedFileGap(g, file, f))
	}
	r.AddStep(func(out *render.Output) {
		out.Add(f.Objects)
		out.Complete = f.Complete // the kinds that the file lists in full, as a MachineList does
	})
	r.FillVariables()
}

// unparsedFileGap calls a file broken, unless another tool may expand or unpack it before it is applied. A file
// that the user names must parse.
func unparsedFileGap(g *render.Graph, file string, parsed *manifest.File) render.Gap {
	gap := render.BrokenGap(parsed.Err)
	isTemplateOrArchive := parsed.Template || revision.IsArchive(file)
	isNamedByUser := slices.Contains(g.Paths, file)
	if isTemplateOrArchive && !isNamedByUser {
		gap.Cause = render.Unavailable
	}
	if errors.Is(parsed.Err.Err, revision.ErrEncrypted) {
		gap.Advice.Remedy = model.Advise(encryptedArchiveAdvice(g, file))
	}
	return gap
}

func encryptedArchiveAdvice(g *render.Graph, file string) string {
	const unpackIt = "unpack both revisions outside the repository, and " + model.CompareRenderedAdvice
	leaveOut, found := g.IgnoreFileAdvice("the archive", file)
	if !found {
		return unpackIt
	}
	return "if you know that its content affects no machines, " + leaveOut + " (the gate then passes every change of this file); otherwise " + unpackIt
}

func planKustomizeFolder(r *render.Recipe, file string) {
	kustomization.Plan(r, r.Graph.WorkTree(), path.Dir(file), kustomization.Options{})
	r.FillVariables()
}

func planSymlink(r *render.Recipe, file string) {
	gap := render.NewGap("a symlink that points outside the folder is not followed", "add the symlink's target with another -f")
	gap.Position = model.Position{File: file}
	r.AddGap(gap)
}

// planTemplateFile plans another tool's template. It cannot be rendered, which matters only if it is edited.
func planTemplateFile(r *render.Recipe, file string) {
	r.Read(r.Graph.WorkTree(), file)
	gap := render.UnsupportedGap("another tool generates pools from this file")
	gap.Cause = render.MattersIfChanged
	r.AddGap(gap)
}

func planSubmodule(r *render.Recipe, file string) {
	r.Read(r.Graph.WorkTree(), file)
	r.AddGap(render.NewGap(
		"the commit of this submodule is not available",
		"run `git submodule update --init` with enough history, or leave the submodule out with --ignore if it affects no machines",
	))
}

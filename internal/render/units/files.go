package units

import (
	"path"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/kustomization"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/revision"
)

// planManifestFile plans a file of plain manifests. A gap stands for what cannot be rendered.
func planManifestFile(r *render.Recipe, file string) {
	g := r.Graph
	f := g.Store().File(g.Tree, file)
	r.Read(g.WorkTree(), file)
	r.Content = f.Content
	r.Immediate = true
	if errorMayHideMachines := f.Relevant || f.Unsafe; errorMayHideMachines {
		gap := render.BrokenGap(f.Err)
		mayBeNoManifest := f.Template || revision.IsArchive(file)
		isNamedByUser := slices.Contains(g.Paths, file)
		if mayBeNoManifest && !isNamedByUser {
			gap.Cause = render.Unavailable // another tool may process it first, so it need not be broken
		}
		r.AddGap(gap)
	}
	r.AddStep(func(out *render.Output) {
		out.Add(f.Objects)
		out.Complete = f.Complete
	})
	r.FillVariables()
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

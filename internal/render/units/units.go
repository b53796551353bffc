// Package units says how each kind of unit (something rendered and applied as a whole) is planned.
// A new kind is one file with its planner, and one entry in a table here.
package units

import (
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/argocd"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/chart"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/discover"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/flux"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
)

// definitions are the kinds of objects that define a unit with a planner of its own.
var definitions = map[model.GroupKind]render.Kind{
	manifest.Kustomization:     flux.Kustomization,
	manifest.HelmRelease:       flux.HelmRelease,
	manifest.FluxInstance:      flux.Instance,
	manifest.Application:       argocd.Application,
	manifest.ApplicationSet:    argocd.ApplicationSet,
	manifest.ClusterDeployment: {Plan: planClusterDeployment},
	manifest.GitRepo:           {Plan: planGitRepo},
	manifest.KappApp:           {Plan: planKappApp},
	manifest.PackageInstall:    {Plan: planPackageInstall},
	manifest.Release:           {Plan: planDeclaredRelease},
}

// layout has the planners of what discovery finds, except for charts.
var layout = map[discover.Kind]func(r *render.Recipe, file string){
	discover.Manifests: planManifestFile,
	discover.Kustomize: planKustomizeFolder,
	discover.Link:      planSymlink,
	discover.Template:  planTemplateFile,
	discover.Submodule: planSubmodule,
	discover.Fleet:     planFleetBundle,
	discover.Helmfile:  planHelmfile,
}

// Planner is the render.Planner of all supported tools.
type Planner struct{}

// Kind implements render.Planner.
func (Planner) Kind(gk model.GroupKind) render.Kind {
	if kind, ok := definitions[gk]; ok {
		return kind
	}
	if manifest.IsWrapper(gk) {
		return render.Kind{Plan: planWrapper}
	}
	return render.Kind{Plan: planUnsupported}
}

// Layout implements render.Planner.
func (Planner) Layout(r *render.Recipe, c discover.Candidate) []*render.Recipe {
	if chart.IsCandidate(r.Graph, c) {
		return chart.Standalone(r.Graph, c)
	}
	layout[c.Kind](r, c.File)
	return []*render.Recipe{r}
}

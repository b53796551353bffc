package units

import (
	"fmt"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/chart"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
)

// planDeclaredRelease plans a Helm release that the user declares in this program's setting `releases`,
// as `helm upgrade --install` renders it. An Adopted entry is one that the change under review adds.
func planDeclaredRelease(r *render.Recipe) {
	entry, ok := r.Release()
	switch {
	case !ok:
		planUnsupported(r)
		return
	case entry.State == render.Removed:
		r.Immediate = true
		addRemovalToApproval(r)
		r.AddGap(render.NewGap(
			"its entry in the setting releases is removed, so it is unknown whether the Helm release is uninstalled",
			"restore the entry, or review the change and approve it",
		))
		return
	}
	rel := &chart.Release{CanLookUp: true}
	rel.Name, rel.Namespace = entry.Name, entry.Namespace
	rel.Upgrade, rel.IncludeCRDs = true, true
	unreadableFingerprint := planValuesFiles(r, rel, entry)
	if !findChart(r, rel, entry) {
		return
	}
	chart.Plan(r, rel)
	if unreadableFingerprint != "" {
		r.HiddenInput("it uses Helm values that are encrypted or not in the repository", unreadableFingerprint)
	}
	if entry.State == render.Adopted {
		restrictAdopted(r, entry)
	}
}

func findChart(r *render.Recipe, rel *chart.Release, entry render.Release) (ok bool) {
	g := r.Graph
	if entry.Repository != "" {
		addRepositoryToApproval(r, entry.Repository)
		rel.Chart = chart.Remote(r, entry.Repository, entry.Chart, entry.Version)
		return true
	}
	rel.Source = g.WorkTree()
	if entry.State == render.Adopted && !g.Tree.Exists(entry.Chart) {
		rel.Source.Tree = g.Other // the change brings the chart along
	}
	dir, ok := r.Folder(rel.Source, entry.Chart)
	if ok {
		rel.Chart = chart.Local(r, rel.Source, dir)
	}
	return ok
}

// restrictAdopted limits the base revision's output for an entry that the change adds. Flux and Argo CD
// objects are dropped, since the hosts that they name would become trusted for downloads. If the values
// change too, the output must show all machines directly, or else the change is reported as unknown.
func restrictAdopted(r *render.Recipe, entry render.Release) {
	g := r.Graph
	edited := slices.ContainsFunc(entry.Values, func(name string) bool { return g.Tree.ID(name) != g.Other.ID(name) })
	r.RecordInCacheKey(fmt.Sprint("adopted ", edited))
	r.AddStep(func(out *render.Output) {
		content := out.Content()
		out.Objects = slices.DeleteFunc(out.Objects, func(o *render.Object) bool { return manifest.ContentOf(o.GroupKind()) == manifest.Definitions })
		showsAllMachines := content.Has(manifest.Clusters|manifest.Machines) && !content.Has(manifest.Definitions)
		if edited && !showsAllMachines {
			gap := render.NewGap(
				"the change both adds this release to the setting releases and edits its values",
				"merge the new entry first in a separate change, or review the change and approve it",
			)
			gap.Digests.Inputs = manifest.Hash("adopted")
			out.Gaps = append(out.Gaps, gap)
		}
	})
}

package units

import (
	"fmt"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/chart"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/fetch"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
)

// planDeclaredRelease plans an entry of the setting `releases`, as `helm upgrade --install` renders it.
func planDeclaredRelease(r *render.Recipe) {
	entry, ok := r.Release()
	switch {
	case !ok:
		planUnsupported(r)
		return
	case entry.State == render.Removed:
		r.Immediate = true
		r.Record(render.InApproval, "removed")
		r.AddGap(render.Gap{Reason: "its entry in the setting releases is removed, so it is unknown what becomes of it", How: "restore the entry, or review the change and approve it"})
		return
	}
	rel := &chart.Release{CanLookUp: true}
	rel.Name, rel.Namespace = entry.Name, entry.Namespace
	rel.Upgrade, rel.IncludeCRDs = true, true
	hiddenToken := planValuesFiles(r, rel, entry)
	if !findChart(r, rel, entry) {
		return
	}
	chart.Plan(r, rel)
	if hiddenToken != "" {
		r.HiddenInput("it takes values that are encrypted or not in the repository", hiddenToken)
	}
	if entry.State == render.Adopted {
		restrictAdopted(r, entry)
	}
}

func findChart(r *render.Recipe, rel *chart.Release, entry render.Release) (ok bool) {
	g := r.Graph
	if entry.Repository != "" {
		r.Record(render.InApproval, fetch.NormalizeURL(entry.Repository))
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

// restrictAdopted limits what the base revision takes from an entry that the change adds. Its chart may
// define no units or sources there, since their hosts would become trusted. If its values change too,
// it must show its machines, or the change is unknown.
func restrictAdopted(r *render.Recipe, entry render.Release) {
	g := r.Graph
	edited := slices.ContainsFunc(entry.Values, func(name string) bool { return g.Tree.ID(name) != g.Other.ID(name) })
	r.Record(render.InCacheKey, fmt.Sprint("adopted ", edited))
	r.AddStep(func(out *render.Output) {
		content := out.Content()
		out.Objects = slices.DeleteFunc(out.Objects, func(o *render.Object) bool { return manifest.ContentOf(o.GroupKind()) == manifest.Definitions })
		showsAllMachines := content.Has(manifest.Clusters|manifest.Machines) && !content.Has(manifest.Definitions)
		if edited && !showsAllMachines {
			out.Gaps = append(out.Gaps, render.Gap{
				Reason: "its values change together with its new entry in the setting releases", How: "merge the entry first, or review the change and approve it",
				Digest: manifest.Hash("adopted"),
			})
		}
	})
}

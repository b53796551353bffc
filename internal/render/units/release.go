package units

import (
	"fmt"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/chart"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
)

// planDeclaredRelease plans an entry of this program's setting `releases`, with which the user declares a
// chart and values files that a script installs. It is rendered as `helm upgrade --install` would.
//
// If the change under review adds the entry, the release probably exists already. So the base revision gets
// the entry too, in the state Adopted, and the pools do not look new.
func planDeclaredRelease(r *render.Recipe) {
	entry, ok := r.Release()
	switch {
	case !ok:
		planUnsupported(r)
		return
	case entry.State == render.Removed:
		r.Immediate = true // there is no slow render to defer
		addRemovalToApproval(r)
		r.AddGap(render.NewGap(
			"its entry in the setting releases is removed, so it is unknown whether the Helm release is uninstalled",
			"restore the entry, or review the change and approve it",
		))
		return
	}

	rel := &chart.Release{CanLookUp: true} // Helm's `lookup` reaches the cluster
	rel.Name, rel.Namespace = entry.Name, entry.Namespace
	rel.Upgrade, rel.IncludeCRDs = true, true
	unreadableFingerprint := planValuesFiles(r, rel, entry) // "" if all values can be read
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
		rel.Source.Tree = g.Other // the change also adds the chart, so the base takes it from the head
	}
	dir, ok := r.Folder(rel.Source, entry.Chart)
	if ok {
		rel.Chart = chart.Local(r, rel.Source, dir)
	}
	return ok
}

// restrictAdopted limits the trust in an adopted entry, which comes from the unreviewed change:
//
//   - Flux and Argo CD objects are dropped, since hosts that the base names are trusted for downloads.
//   - The entry could name a harmless chart to hide an edit of the values files. So if those change too,
//     the output must have machines and no such objects, or else the change needs a review.
func restrictAdopted(r *render.Recipe, entry render.Release) {
	g := r.Graph
	base, head := g.Tree, g.Other // only the base adopts entries
	edited := slices.ContainsFunc(entry.Values, func(name string) bool { return base.ID(name) != head.ID(name) })
	r.RecordInCacheKey(fmt.Sprint("adopted ", edited))
	r.AddStep(func(out *render.Output) {
		const fluxOrArgoObjects = manifest.Definitions
		content := out.Content()
		out.Objects = slices.DeleteFunc(out.Objects, func(o *render.Object) bool { return manifest.ContentOf(o.GroupKind()) == fluxOrArgoObjects })
		showsAllMachines := content.Has(manifest.Clusters|manifest.Machines) && !content.Has(fluxOrArgoObjects)
		if edited && !showsAllMachines {
			gap := render.NewGap(
				"the change both adds this release to the setting releases and edits its values",
				"merge the new entry first in a separate change, or review the change and approve it",
			)
			gap.Digests.Inputs = manifest.Hash("adopted") // a constant is enough, as the head has no such gap
			out.Gaps = append(out.Gaps, gap)
		}
	})
}

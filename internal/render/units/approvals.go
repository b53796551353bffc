package units

import (
	"path"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/chart"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/fetch"
)

// This file has the direct writes to approval digests. Users have committed those digests, so
// neither the texts nor the order in which the planners call these functions may change. A new input
// that must invalidate an approval becomes a supplement; see render.Digests.

// addRemovalToApproval marks an entry that the change removes from the setting releases.
func addRemovalToApproval(r *render.Recipe) { r.Approval().Add("removed") }

// addRepositoryToApproval adds the Helm repository of an entry in the setting releases.
func addRepositoryToApproval(r *render.Recipe, url string) {
	r.Approval().Add(fetch.NormalizeURL(url))
}

// addNearbyFilesToApproval adds the files around a helmfile. Stored approvals cover all of them,
// although only those that the helmfile refers to can change its output.
func addNearbyFilesToApproval(r *render.Recipe, names []string) {
	g := r.Graph
	for _, name := range names {
		if !g.IsApproval(g.Tree, name) {
			r.Approval().AddIgnoringChanges(path.Base(name), g.Tree.ID(name))
		}
	}
}

// findTemplateChartOutsideApproval finds the chart of a k0rdent ClusterDeployment. Stored approvals do
// not cover that chart, because earlier releases did not look for it.
func findTemplateChartOutsideApproval(r *render.Recipe, rel *chart.Release) (origin chartOrigin) {
	r.Approval().Exclude(func() { origin = findTemplateChart(r, rel) })
	return origin
}

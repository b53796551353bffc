package units

import (
	"path"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/discover"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
)

// fleetBundle plans a Rancher Fleet bundle. Without a chart, its manifests are units of their
// own, and only its options are unknown.
func fleetBundle(r *render.Recipe, file string) {
	g, dir := r.Graph, path.Dir(file)
	config := g.Store().File(g.Tree, file).Document()
	if strings.Contains(manifest.Canonical(config), `"chart":`) || g.Tree.IsFile(path.Join(dir, discover.ChartFile)) {
		unrenderedBundle(r, file)
		return
	}
	r.Immediate = true // the gap names inputs that may change while the bundle does not
	r.Read(g.WorkTree(), file)
	hasMachines := func(name string) bool {
		return render.Configures(name) && g.Store().File(g.Tree, name).Content.Has(manifest.Clusters|manifest.Machines)
	}
	if slices.ContainsFunc(g.Tree.Files(dir), hasMachines) {
		r.AddGap(render.Gap{
			Cause: render.Latent, Extent: render.OnlyFields, Reason: "the options of Rancher Fleet are not applied", How: render.ReviewIt,
			Digest: manifest.Hash(manifest.Canonical(config, "diff", "labels", "dependsOn", "ignore", "rolloutStrategy")),
		})
	}
}

// unrenderedBundle plans a helmfile, or a Rancher Fleet bundle with a chart.
func unrenderedBundle(r *render.Recipe, file string) {
	g, dir := r.Graph, path.Dir(file)
	config := g.Store().File(g.Tree, file).Document()
	r.Immediate = true // the gap names inputs that may change while the bundle does not
	files := lists.Filter(g.Tree.Files(dir), render.Configures)
	manifest.Leaves(config, func(v checks.Value) {
		if strings.HasPrefix(v.Text(), "../") {
			files = append(files, lists.Filter(g.Tree.Files(path.Join(dir, v.Text())), render.Configures)...)
		}
	})
	r.Consult(g.WorkTree(), files...)
	r.AddGap(render.Gap{Reason: "Rancher Fleet bundles with charts and helmfiles are not supported", How: render.RenderIt, Name: config.Find("helm", "chart").Text(), Uses: kinds.Links(config)})
}

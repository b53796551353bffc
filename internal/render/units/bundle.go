package units

import (
	"path"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/chart"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/discover"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/kustomize"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/revision"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// planChartBundle plans a fleet.yaml of Rancher Fleet that installs a chart, as in `helm: {chart: ./pool}`.
//
// Fleet computes values for each target cluster, so the chart is not rendered. The bundle becomes a gap,
// which needs an approval if one of its files changes. If the chart is in git, the text of its templates
// may show that it makes no machines, and so spare that approval.
func planChartBundle(r *render.Recipe, file string) {
	g, dir := r.Graph, path.Dir(file)
	config := g.Store().File(g.Tree, file).Document()
	r.Immediate = true // run even if unchanged: the Fleet objects that the bundle reads (Gap.MayRead) may change

	// An edit of either group of files changes the gap. Approvals store a separate digest for each.
	files := nearbyFiles(g, file)
	r.Consult(g.WorkTree(), files...) // as inputs that the bundle reads, but does not apply
	namedElsewhere := lists.Filter(namedByBundle(g, file), func(name string) bool { return !slices.Contains(files, name) })
	var noFoldersToSearch []string
	r.Own(dir, namedElsewhere, noFoldersToSearch)

	gap := render.UnsupportedGap("Rancher Fleet bundles with charts are not supported")
	gap.Name = config.Find("helm", "chart").Text()
	gap.MayRead.Objects = append(kinds.Links(config), clusterInputs(valuesAndOverlays(g, files))...)

	local := localChart(r, file, files)
	if local == nil {
		r.AddGap(gap)
		return
	}
	r.AddStep(func(out *render.Output) {
		if loaded, err := local.Load(); err == nil {
			texts := valuesAndOverlays(g, files)
			// Narrow the gap from "any object" to those that the templates can produce.
			gap.Bounds = chart.GapBounds(g, loaded, hasHiddenValues(config, texts), texts...)
		}
		out.Gaps = append(out.Gaps, gap)
	})
}

// nearbyFiles lists the files in the folder of a tool's configuration, and those that it names above it.
func nearbyFiles(g *render.Graph, file string) []string {
	dir := path.Dir(file)
	config := g.Store().File(g.Tree, file).Document()
	files := lists.Filter(g.Tree.Files(dir), render.MayAffectOutput)
	manifest.VisitScalars(config, func(v model.Value) {
		if strings.HasPrefix(v.Text(), "../") {
			files = append(files, lists.Filter(g.Tree.Files(path.Join(dir, v.Text())), render.MayAffectOutput)...)
		}
	})
	return files
}

// namedByBundle lists the files that the configuration names, wherever they are.
func namedByBundle(g *render.Graph, file string) []string {
	dir := path.Dir(file)
	text, _ := g.Tree.ReadFile(file) // Fleet could not read it either
	return append(ignoreFiles(g, dir), g.NamedIn(string(text), dir)...)
}

// localChart is the chart of a Fleet bundle, if all targets get the same one and the files of the
// bundle hold all of it.
func localChart(r *render.Recipe, file string, files []string) *chart.Chart {
	g := r.Graph
	config := g.Store().File(g.Tree, file).Document()
	dir := path.Join(path.Dir(file), config.Find("helm", "chart").Text())
	if mayUseAnotherChart(config) || !g.Tree.IsFile(path.Join(dir, discover.ChartFile)) {
		return nil
	}
	if slices.ContainsFunc(files, kustomize.IsFile) {
		return nil // Fleet builds it on top of the chart's output
	}
	// Read the chart into a scratch recipe, so that the digest in stored approvals does not change.
	scratch := r.Scratch(nil)
	c := chart.Local(scratch, g.WorkTree(), dir)
	for _, name := range lists.Filter(scratch.InputFiles(), render.MayAffectOutput) {
		if !slices.Contains(files, name) {
			return nil
		}
	}
	if scratch.Remote { // a dependency needs a download
		return nil
	}
	return c
}

// mayUseAnotherChart reports whether a fleet.yaml names a Helm repository, or a chart for only some targets.
func mayUseAnotherChart(config model.Value) bool {
	fields := []model.Value{config.Find("helm", "repo")}
	for _, customization := range config.Find("targetCustomizations").Items() {
		fields = append(fields, customization.Find("helm", "chart"), customization.Find("helm", "repo"))
	}
	return slices.ContainsFunc(fields, func(v model.Value) bool { return v.Text() != "" })
}

// valuesAndOverlays returns the texts of the files that may hold values or overlays.
func valuesAndOverlays(g *render.Graph, files []string) []string {
	var texts []string
	for _, name := range files {
		if discover.IsManifest(name) && !revision.IsArchive(name) && !strings.Contains(name, "/templates/") {
			text, _ := g.Tree.ReadFile(name) // Fleet could not read it either
			texts = append(texts, string(text))
		}
	}
	return texts
}

// hasHiddenValues reports whether values come from the cluster, from Fleet's templates or from ciphertext.
func hasHiddenValues(config model.Value, texts []string) bool {
	if strings.Contains(manifest.Canonical(config), `"valuesFrom":`) {
		return true
	}
	return slices.ContainsFunc(texts, func(text string) bool { return strings.Contains(text, "${") || render.IsHidden(text) })
}

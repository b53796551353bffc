package chart

import (
	"cmp"
	"path"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/discover"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/revision"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// maxExamples limits how many example files are rendered.
const maxExamples = 20

// ExampleRelease helps a user whose chart no HelmRelease or Application installs. The setting `releases`
// can then name its values files, and this proposes an entry for it. It tries the test and example files,
// and takes the first with which the chart gives pools, if any. ok is false unless u is such a chart folder.
func ExampleRelease(u *render.Unit) (entry render.Release, ok bool) {
	charts := u.Charts()
	if u.Kind != string(discover.Chart) || len(charts) == 0 {
		return render.Release{}, false
	}

	g := u.Graph()
	c, _ := charts[0].(*Chart)
	// u.File is the path of Chart.yaml as reports show it. Find its path in the repository.
	i := slices.IndexFunc(c.files, func(name string) bool { return g.Display(name) == u.File })
	if i < 0 || path.Base(u.File) != discover.ChartFile {
		return render.Release{}, false
	}

	sc := standalone{file: c.files[i], dir: path.Dir(c.files[i])}
	entry = render.Release{Name: c.name, Namespace: cmp.Or(g.Namespace, "default"), Chart: sc.dir}
	for _, name := range sc.exampleFiles(g, c) {
		trial := g.NewRecipe(discover.Candidate{Kind: discover.Chart, File: sc.file})
		sc.plan(trial, name)
		if trial.RunSteps().Content().Has(manifest.Clusters | manifest.Machines) {
			entry.Values = []string{name}
			break
		}
	}
	return entry, true
}

// exampleFiles lists the files that set a value of the chart, those in its folder first.
func (sc standalone) exampleFiles(g *render.Graph, c *Chart) []string {
	elsewhere := lists.Filter(g.Tree.Files("."), IsExample)

	var found []string
	for _, name := range lists.Distinct(slices.Concat(g.Tree.Files(sc.dir), elsewhere, g.LooseValues())) {
		isTemplate := revision.Within(name, path.Join(sc.dir, "templates"))
		if !isTemplate && name != sc.file && c.readsKeyOf(g.Manifests(name)) {
			found = append(found, name)
		}
	}
	return found[:min(len(found), maxExamples)]
}

func (c *Chart) readsKeyOf(f *manifest.File) bool {
	if f == nil || f.Err != nil {
		return false
	}
	for key := range f.Document().Fields() {
		if c.topLevelKeys()[key] {
			return true
		}
	}
	return false
}

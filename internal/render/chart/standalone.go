package chart

import (
	"path"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/discover"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/helm"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// Standalone plans a chart in the repository that no Flux or Argo CD object is known to install. Its
// real values are unknown, so it is rendered with the best that there are. Each recipe is one rendering:
//
//	the user passes --values            one, with those files
//	the chart has ci/*-values.yaml      one for each file
//	otherwise                           one, with the chart's defaults
//
// Without --values, files that only look like its values, such as values-prod.yaml, are covered too.
func Standalone(g *render.Graph, candidate discover.Candidate) []*render.Recipe {
	sc := standalone{file: candidate.File, dir: path.Dir(candidate.File), packaged: candidate.Kind != discover.Chart}
	if sc.packaged {
		candidate.Kind = discover.Chart // Later stages treat an archive like any other chart.
		sc.dir = candidate.File
	}

	hasUserValues := len(g.Values) > 0
	ciFiles := lists.Filter(g.Tree.Files(path.Join(sc.dir, "ci")), func(name string) bool { return strings.HasSuffix(name, "-values.yaml") })
	if len(ciFiles) == 0 || hasUserValues {
		ciFiles = []string{noCIFile}
	}

	var recipes []*render.Recipe
	var c *Chart // the same for all recipes
	for _, ciFile := range ciFiles {
		r := g.NewRecipe(candidate)
		c = sc.plan(r, ciFile)
		recipes = append(recipes, r)
	}
	if hasUserValues || sc.packaged {
		return recipes
	}

	first := recipes[0] // so that each file is reported once
	addUnusedValuesGaps(first, c, sc.dir)
	return append(recipes, sc.planVariants(first, c)...)
}

// noCIFile selects the user's --values, or else the chart's defaults.
const noCIFile = ""

type standalone struct {
	// file is its Chart.yaml and dir its folder. For a packaged chart, both are the archive.
	file, dir string
	packaged  bool
}

// plan fills in the recipe that renders the chart with the values in ciFile.
func (sc standalone) plan(r *render.Recipe, ciFile string) *Chart {
	g := r.Graph
	source := g.WorkTree()
	c := Local(r, source, sc.dir)

	// Several recipes of a chart give the same objects. Distinguish gives each a name and a key, so that it
	// is compared only with its counterpart in the other revision.
	files := lists.Map(g.Values, markAsOutsideRevision)
	if ciFile != noCIFile {
		files = []render.File{readFile(source.Tree, ciFile)}
		r.Distinguish(ciFile, c.name+" with "+path.Base(ciFile))
	}
	if sc.packaged {
		pairingKey := archiveDestination(g, sc.file) // It pairs pool-1.1.0.tgz with pool-1.0.0.tgz.
		r.Distinguish(sc.file, pairingKey)
	}

	recordStandaloneValues(r, files)
	r.RecordInCacheKey(ciFile) // The recipes of one chart must not share a cached output.
	recordStandaloneChart(r, source, c)

	rel := standaloneRelease(g, source, c, func() (Values, error) {
		asHelmReadsThem := TrimForHelmVersion(r, files...) // Helm 3 reads only the first YAML document.
		return MergeFiles(asHelmReadsThem)
	})
	if len(g.Values) > 0 { // The user has given values.
		rel.HasUnknownValues = false // --values are taken to be all the real values.
	}
	rel.afterRender = func(loaded *helm.Chart, rendered *helm.Output, out *render.Output) {
		sc.reportUnchecked(g, c, loaded, rendered, out)
	}
	Plan(r, rel)
	return c
}

func markAsOutsideRevision(f render.File) render.File {
	return render.File{Name: render.External + f.Name, Text: f.Text}
}

// recordStandaloneValues ties a user's approval of the change to these values, so that it lapses if they
// are edited. Values may also hold manifests, so the output may have any sort of object that they mention.
func recordStandaloneValues(r *render.Recipe, files []render.File) {
	for _, f := range files {
		addValuesTextToApproval(r, f)
		r.Content |= manifest.ContentMentionedIn(string(f.Text))
	}
}

// recordStandaloneChart makes an edit of any file of the chart count as a change. It skips the files that
// store approvals, or committing an approval would alter the change that it approves.
func recordStandaloneChart(r *render.Recipe, source *render.Source, c *Chart) {
	for _, name := range c.files {
		if !r.Graph.IsApproval(source.Tree, name) {
			r.RecordInput(source.Tree.ID(name))
		}
	}
}

// standaloneRelease installs a chart as `helm install` would, with values that may not be all that it gets.
func standaloneRelease(g *render.Graph, source *render.Source, c *Chart, readValues func() (Values, error)) *Release {
	return &Release{
		Release:          helm.Release{Namespace: g.Namespace, IncludeCRDs: true},
		Chart:            c,
		Source:           source,
		ReadValues:       func(*helm.Chart) (Values, error) { return readValues() },
		CanLookUp:        true,
		HasUnknownValues: true,
	}
}

// reportUnchecked adds the parts of the chart that the values do not exercise to out.Gaps, so that an
// edit there does not pass unseen.
func (sc standalone) reportUnchecked(g *render.Graph, c *Chart, loaded *helm.Chart, rendered *helm.Output, out *render.Output) {
	out.Gaps = append(out.Gaps, unreachedTemplateGaps(g, loaded, rendered)...)
	if sc.packaged {
		out.Gaps = append(out.Gaps, packagedTemplateGaps(g, sc.file, loaded)...)
	}
	if len(surveyOf(g, loaded).machineTemplates) > 0 && !out.Content().Has(manifest.Clusters|manifest.Machines) {
		out.Gaps = append(out.Gaps, valuesGap(sc.file, 1, "the chart has templates for machines, but renders none of them with the given values", c.Digest))
	}
}

package chart

import (
	"maps"
	"path"
	"regexp"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/discover"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/helm"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/revision"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// Standalone plans a chart that was found in the repository, and that no Flux or Argo CD object is
// known to install. It returns one recipe (inputs and render steps) for the user's --values, or one for
// each ci/*-values.yaml, or one for the defaults. Without --values, other values files get recipes too.
func Standalone(g *render.Graph, c discover.Candidate) []*render.Recipe {
	sc := standalone{file: c.File, dir: path.Dir(c.File), packaged: c.Kind != discover.Chart}
	if sc.packaged {
		c.Kind, sc.dir = discover.Chart, c.File
	}
	ciFiles := lists.Filter(g.Tree.Files(path.Join(sc.dir, "ci")), func(name string) bool { return strings.HasSuffix(name, "-values.yaml") })
	if len(ciFiles) == 0 || len(g.Values) > 0 {
		ciFiles = []string{""}
	}
	var recipes []*render.Recipe
	var planned *Chart
	for _, ciFile := range ciFiles {
		r := g.NewRecipe(c)
		planned = sc.plan(r, ciFile)
		recipes = append(recipes, r)
	}

	if len(g.Values) > 0 || sc.packaged {
		return recipes
	}
	addUnusedValuesGaps(recipes[0], planned, sc.dir)
	return append(recipes, sc.planVariants(recipes[0], planned)...)
}

type standalone struct {
	// file is its Chart.yaml and dir its folder. For a packaged chart, both are the archive.
	file, dir string
	packaged  bool
}

// plan plans the chart with one values file of its folder ci, or else with the user's values.
func (sc standalone) plan(r *render.Recipe, ciFile string) *Chart {
	g := r.Graph
	s := g.WorkTree()
	c := Local(r, s, sc.dir)
	files := lists.Map(g.Values, func(f render.File) render.File { return render.File{Name: render.External + f.Name, Text: f.Text} })
	rel := &Release{Chart: c, Source: s, CanLookUp: true, Incomplete: len(files) == 0}
	if ciFile != "" {
		text, _ := s.Tree.ReadFile(ciFile) // an unreadable file sets nothing
		files = []render.File{{Name: ciFile, Text: text}}
		r.Distinguish(ciFile, c.name+" with "+path.Base(ciFile))
	}
	if sc.packaged {
		r.Distinguish(sc.file, archiveDestination(g, sc.file))
	}
	for _, f := range files {
		addValuesTextToApproval(r, f)
		r.Content |= manifest.ContentMentionedIn(string(f.Text))
	}
	r.RecordInCacheKey(ciFile)
	for _, name := range c.files {
		if !g.IsApproval(s.Tree, name) {
			r.RecordInput(s.Tree.ID(name))
		}
	}
	rel.Namespace, rel.IncludeCRDs = g.Namespace, true
	rel.ReadValues = func(*helm.Chart) (Values, error) { return MergeFiles(TrimForHelmVersion(r, files...)) }
	// Report what these values leave unchecked, so that an edit there does not pass unseen.
	rel.afterRender = func(loaded *helm.Chart, rendered *helm.Output, out *render.Output) {
		out.Gaps = append(out.Gaps, unreachedTemplateGaps(g, loaded, rendered)...)
		if sc.packaged {
			out.Gaps = append(out.Gaps, packagedTemplateGaps(g, sc.file, loaded)...)
		}
		if len(surveyOf(g, loaded).machineTemplates) > 0 && !out.Content().Has(manifest.Clusters|manifest.Machines) {
			out.Gaps = append(out.Gaps, valuesGap(sc.file, 1, "the chart has templates for machines, but renders none of them with the given values", c.Digest))
		}
	}
	Plan(r, rel)
	return c
}

// valuesGap returns a gap (a part that is not rendered) whose advice is to give --values.
func valuesGap(file string, line int, reason, digest string) render.Gap {
	gap := render.NewGap(reason, giveValues)
	gap.Position = model.Position{File: file, Line: line}
	gap.Digests.Inputs = digest
	gap.Cause = render.MattersIfChanged
	gap.Advice.UnrelatedWording = render.OrMarkChartUnrelated
	return gap
}

func unreachedTemplateGap(file string, line int, digest string) render.Gap {
	gap := valuesGap(file, line, "the edited template text produces no output with the given values", digest)
	gap.Kind = render.TemplateNotReached
	return gap
}

func unusedValuesGap(file, digest string) render.Gap {
	gap := valuesGap(file, 1, "this file looks like values for the chart, but no HelmRelease or Application uses the file", digest)
	gap.Kind = render.UnusedValues
	return gap
}

func isPartial(template string) bool { return strings.HasPrefix(path.Base(template), "_") }

// templateAction matches an action. Its comments and strings may hold braces.
var templateAction = regexp.MustCompile(`(?s)\{\{(?:/\*.*?\*/|"(?:\\.|[^"\\\n])*"|\x60[^\x60]*\x60|.)*?\}\}`)

// unreachedTemplateGaps reports template text that the given values do not reach. It returns a gap for each
// template without output. Unless the user gave the values, it also returns one for each line of an
// edited machine template whose literal text is not in the output.
func unreachedTemplateGaps(g *render.Graph, c *helm.Chart, rendered *helm.Output) (gaps []render.Gap) {
	// Rendering drops a separator at the start of a template.
	output := "---" + string(lists.FlatMap(rendered.Manifests, func(m helm.Manifest) []byte { return m.Text }))
	isNotInOutput := func(text string) bool { return !strings.Contains(output, strings.TrimSpace(text)) }
	templates, machines := c.Templates(), surveyOf(g, c).machineTemplates
	for _, name := range lists.Filter(slices.Sorted(maps.Keys(templates)), g.Tree.IsFile) {
		if slices.Contains(rendered.Empty, name) && !isUnrelatedTemplate(templates[name]) {
			gaps = append(gaps, unreachedTemplateGap(name, 1, g.Tree.ID(name)))
		}
		mayBeMachineHelper := isPartial(name) && len(machines) > 0
		switch {
		case !machines[name] && !mayBeMachineHelper:
			continue
		case len(g.Values) > 0:
			continue
		case g.Other == nil, g.Other.ID(name) == g.Tree.ID(name): // the change does not edit it
			continue
		}
		// Replace each action by NUL and keep the line breaks, which leaves the literal text of each line.
		source := strings.Split(templates[name], "\n")
		literal := templateAction.ReplaceAllStringFunc(templates[name], func(action string) string {
			return "\x00" + strings.Repeat("\n", strings.Count(action, "\n"))
		})
		for i, line := range strings.Split(literal, "\n") {
			if !strings.HasPrefix(strings.TrimSpace(line), "#") && slices.ContainsFunc(strings.Split(line, "\x00"), isNotInOutput) {
				gaps = append(gaps, unreachedTemplateGap(name, i+1, manifest.Hash(path.Base(name), strings.TrimSpace(source[i]))))
			}
		}
	}
	return gaps
}

// addUnusedValuesGaps adds a gap for each file with which a script may install a chart that makes
// machines: values files inside the chart, and files elsewhere whose keys are mostly the chart's.
func addUnusedValuesGaps(r *render.Recipe, c *Chart, dir string) {
	g := r.Graph
	if !c.content.Has(manifest.Clusters | manifest.Machines) {
		return
	}
	inside := lists.Filter(c.files, func(name string) bool { return isValuesFile(dir, name) && !revision.Within(name, path.Join(dir, "ci")) })
	known := c.topLevelKeys()
	outside := lists.Filter(g.LooseValues(), func(name string) bool {
		if path.Ext(name) == ".json" || len(g.KeysIn(g.Tree, name)) == 0 {
			return false // the gate treats it like any other file that no unit reads
		}
		keys := slices.Collect(maps.Keys(maps.Collect(g.Store().File(g.Tree, name).Document().Fields())))
		knownKeys := lists.Filter(keys, func(key string) bool { return known[key] })
		return 2*len(knownKeys) > len(keys)
	})
	for _, name := range lists.SortedUnique(append(inside, outside...)) {
		digest := manifest.Hash(path.Base(name), manifest.Canonical(g.Store().File(g.Tree, name).Document()), path.Base(path.Dir(name)))
		r.RecordPossibleInput(digest)
		r.RecordInCacheKey(name)
		r.AddGap(unusedValuesGap(name, digest))
	}
}

const giveValues = "pass the chart's real values files with --values"

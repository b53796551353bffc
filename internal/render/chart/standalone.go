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

// Standalone plans a chart that no definition may name: once with the user's values,
// or once for each ci/*-values.yaml, or with its defaults. Without the user's values,
// it also gets a variant for each of its own values files.
func Standalone(g *render.Graph, c discover.Candidate) []*render.Recipe {
	sc := standalone{file: c.File, dir: path.Dir(c.File), packaged: c.Kind != discover.Chart}
	if sc.packaged {
		c.Kind, sc.dir = discover.Chart, c.File
	}
	variants := lists.Filter(g.Tree.Files(path.Join(sc.dir, "ci")), func(name string) bool { return strings.HasSuffix(name, "-values.yaml") })
	if len(variants) == 0 || len(g.Values) > 0 {
		variants = []string{""}
	}
	var recipes []*render.Recipe
	var planned *Chart
	for _, variant := range variants {
		r := g.NewRecipe(c)
		planned = sc.plan(r, variant)
		recipes = append(recipes, r)
	}

	if len(g.Values) > 0 || sc.packaged {
		return recipes
	}
	unusedValues(recipes[0], planned, sc.dir)
	return append(recipes, sc.planVariants(recipes[0], planned)...)
}

// standalone is a chart that no definition may name.
type standalone struct {
	// file is its Chart.yaml and dir its folder. For a packaged chart, both are the archive.
	file, dir string
	packaged  bool
}

// plan plans the chart with one values file of its folder ci, or else with the user's values.
func (sc standalone) plan(r *render.Recipe, variant string) *Chart {
	g := r.Graph
	s := g.WorkTree()
	c := Local(r, s, sc.dir)
	files := lists.Map(g.Values, func(f render.File) render.File { return render.File{Name: render.External + f.Name, Text: f.Text} })
	rel := &Release{Chart: c, Source: s, CanLookUp: true, Incomplete: len(files) == 0}
	if variant != "" {
		text, _ := s.Tree.ReadFile(variant) // an unreadable file sets nothing
		files = []render.File{{Name: variant, Text: text}}
		r.Distinguish(variant, c.name+" with "+path.Base(variant))
	}
	if sc.packaged {
		r.Distinguish(sc.file, archiveTarget(g, sc.file))
	}
	for _, f := range files {
		r.Record(render.InApproval, strings.ReplaceAll(string(f.Text), "\r\n", "\n"))
		r.Content |= manifest.Mentioned(string(f.Text))
	}
	r.Record(render.InCacheKey, variant)
	for _, name := range c.files {
		if !g.IsApproval(s.Tree, name) {
			r.Record(render.InDigest, s.Tree.ID(name))
		}
	}
	rel.Namespace, rel.IncludeCRDs = g.Namespace, true
	rel.ReadValues = func(*helm.Chart) (Values, error) { return MergeFiles(AsRead(r, files...)) }
	rel.rendered = func(loaded *helm.Chart, rendered *helm.Output, out *render.Output) {
		out.Gaps = append(out.Gaps, unexercised(g, loaded, rendered)...)
		if sc.packaged {
			out.Gaps = append(out.Gaps, packagedTemplates(g, sc.file, loaded)...)
		}
		if len(surveyOf(g, loaded).machines) > 0 && !out.Content().Has(manifest.Clusters|manifest.Machines) {
			out.Gaps = append(out.Gaps, valuesGap(sc.file, 1, "the chart can make machines, but not with these values", c.Digest))
		}
	}
	Plan(r, rel)
	return c
}

func valuesGap(file string, line int, reason, digest string) render.Gap {
	gap := render.Gap{Position: model.Position{File: file, Line: line}, Reason: reason, How: giveValues, Digest: digest, Cause: render.Latent}
	return render.WithOffer(gap, render.OrNameChart)
}

func isPartial(template string) bool { return strings.HasPrefix(path.Base(template), "_") }

// templateAction matches an action. Its comments and strings may hold braces.
var templateAction = regexp.MustCompile(`(?s)\{\{(?:/\*.*?\*/|"(?:\\.|[^"\\\n])*"|\x60[^\x60]*\x60|.)*?\}\}`)

// unexercised finds the templates whose effect a render does not show. In those that can
// describe machines, it also finds the lines whose literal text is not in the output,
// unless the user gave the values.
func unexercised(g *render.Graph, c *helm.Chart, rendered *helm.Output) (gaps []render.Gap) {
	// Rendering drops a separator at the start of a template.
	output := "---" + string(lists.Concat(rendered.Manifests, func(m helm.Manifest) []byte { return m.Text }))
	missing := func(text string) bool { return !strings.Contains(output, strings.TrimSpace(text)) }
	templates, machines := c.Templates(), surveyOf(g, c).machines
	for _, name := range lists.Filter(slices.Sorted(maps.Keys(templates)), g.Tree.IsFile) {
		if slices.Contains(rendered.Empty, name) && !unrelatedTemplate(templates[name]) {
			gaps = append(gaps, valuesGap(name, 1, Unexercised, g.Tree.ID(name)))
		}
		mayHelp := isPartial(name) && len(machines) > 0
		switch {
		case !machines[name] && !mayHelp:
			continue
		case len(g.Values) > 0:
			continue
		case g.Other == nil, g.Other.ID(name) == g.Tree.ID(name):
			continue
		}
		source := strings.Split(templates[name], "\n")
		literal := templateAction.ReplaceAllStringFunc(templates[name], func(action string) string {
			return "\x00" + strings.Repeat("\n", strings.Count(action, "\n"))
		})
		for i, line := range strings.Split(literal, "\n") {
			if !strings.HasPrefix(strings.TrimSpace(line), "#") && slices.ContainsFunc(strings.Split(line, "\x00"), missing) {
				gaps = append(gaps, valuesGap(name, i+1, Unexercised, manifest.Hash(path.Base(name), strings.TrimSpace(source[i]))))
			}
		}
	}
	return gaps
}

// unusedValues records the files with which a script may install a chart that makes
// machines: values files inside it, and those elsewhere whose keys are mostly the chart's.
func unusedValues(r *render.Recipe, c *Chart, dir string) {
	g := r.Graph
	if !c.content.Has(manifest.Clusters | manifest.Machines) {
		return
	}
	inside := lists.Filter(c.files, func(name string) bool { return isValuesFile(dir, name) && !revision.Within(name, path.Join(dir, "ci")) })
	known := c.keys()
	outside := lists.Filter(g.LooseValues(), func(name string) bool {
		if path.Ext(name) == ".json" || len(render.KeysIn(g, g.Tree, name)) == 0 {
			return false // it is judged like any other file that no unit reads
		}
		keys := slices.Collect(maps.Keys(maps.Collect(g.Store().File(g.Tree, name).Document().Fields())))
		return 2*len(lists.Filter(keys, func(key string) bool { return known[key] })) > len(keys)
	})
	for _, name := range lists.Set(append(inside, outside...)) {
		digest := manifest.Hash(path.Base(name), manifest.Canonical(g.Store().File(g.Tree, name).Document()), path.Base(path.Dir(name)))
		r.Record(render.Incidental, digest)
		r.Record(render.InCacheKey, name)
		r.AddGap(valuesGap(name, 1, UnusedValues, digest))
	}
}

// Reasons of the gaps of a chart that no unit names.
const (
	Unexercised  = "the edited template text produces no output with the given values"
	UnusedValues = "this file looks like values for it, but no HelmRelease or Application uses them"
)

const giveValues = "give the values that you use with --values"

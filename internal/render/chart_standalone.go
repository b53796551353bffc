package render

import (
	"maps"
	"path"
	"regexp"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/discover"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/helm"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/revision"
)

// standaloneChart plans a chart that no definition may name: once with the user's values,
// or once for each ci/*-values.yaml, or with its defaults.
func (g *Graph) standaloneChart(c discover.Candidate) []*node {
	s, dir := g.workTree(), path.Dir(c.File)
	packaged := c.Kind != discover.Chart
	if packaged {
		c.Kind, dir = discover.Chart, c.File
	}
	variants := lists.Filter(s.tree.Files(path.Join(dir, "ci")), func(name string) bool { return strings.HasSuffix(name, "-values.yaml") })
	if len(variants) == 0 || len(g.Values) > 0 {
		variants = []string{""}
	}
	return lists.Map(variants, func(variant string) *node {
		return g.layoutNode(c, func(r *recipe) {
			files := lists.Map(g.Values, func(f File) File { return File{external + f.Name, f.Text} })
			rel := &release{chart: r.localChart(s, dir), origin: s, lookups: true, incomplete: len(files) == 0}
			if variant != "" {
				text, _ := s.tree.ReadFile(variant) // an unreadable file sets nothing
				files, r.node.id.Name = []File{{variant, text}}, variant
				r.node.destination = rel.chart.name + " with " + path.Base(variant)
			}
			if packaged {
				r.node.destination = g.archiveTarget(c.File)
			}
			for _, f := range files {
				r.depend(strings.ReplaceAll(string(f.Text), "\r\n", "\n"))
				r.content |= manifest.Mentioned(string(f.Text))
			}
			r.exact = append(r.exact, variant)
			rel.Namespace, rel.IncludeCRDs = g.Namespace, true
			rel.values = func(*helm.Chart) (values, error) { return valuesFiles(files) }
			rel.rendered = func(loaded *helm.Chart, rendered *helm.Output, out *output) {
				out.gaps = append(out.gaps, g.unexercised(loaded, rendered)...)
				if packaged {
					out.gaps = append(out.gaps, g.packagedTemplates(c.File, loaded)...)
				}
				if len(g.survey(loaded).machines) > 0 && !out.content().Has(manifest.Clusters|manifest.Machines) {
					out.gaps = append(out.gaps, valuesGap(c.File, 1, "the chart can make machines, but not with these values", rel.chart.digest))
				}
			}
			r.dependSecretly(lists.Pick(rel.chart.files, func(name string) (string, bool) { return s.tree.ID(name), !g.isApproval(s.tree, name) })...)
			r.release(rel)
			if variant == variants[0] && len(g.Values) == 0 && !packaged {
				r.unusedValues(rel.chart, dir)
			}
		})
	})
}

func valuesGap(file string, line int, reason, digest string) Gap {
	return Gap{Position: checks.Position{File: file, Line: line}, Reason: reason, How: giveValues, Digest: digest, Latent: true}
}

func isPartial(template string) bool { return strings.HasPrefix(path.Base(template), "_") }

// templateAction matches an action. Its comments and strings may hold braces.
var templateAction = regexp.MustCompile(`(?s)\{\{(?:/\*.*?\*/|"(?:\\.|[^"\\\n])*"|\x60[^\x60]*\x60|.)*?\}\}`)

// unexercised finds the templates whose effect a render does not show. In those that can
// describe machines, it also finds the lines whose literal text is not in the output,
// unless the user gave the values.
func (g *Graph) unexercised(c *helm.Chart, rendered *helm.Output) (gaps []Gap) {
	// Rendering drops a separator at the start of a template.
	output := "---" + string(lists.Concat(rendered.Manifests, func(m helm.Manifest) []byte { return m.Text }))
	missing := func(text string) bool { return !strings.Contains(output, strings.TrimSpace(text)) }
	templates, machines := c.Templates(), g.survey(c).machines
	for _, name := range lists.Filter(slices.Sorted(maps.Keys(templates)), g.Tree.IsFile) {
		if slices.Contains(rendered.Empty, name) && !unrelatedTemplate(string(templates[name])) {
			gaps = append(gaps, valuesGap(name, 1, Unexercised, g.Tree.ID(name)))
		}
		if !machines[name] && (!isPartial(name) || len(machines) == 0) || len(g.Values) > 0 || g.Other == nil || g.Other.ID(name) == g.Tree.ID(name) {
			continue
		}
		source := strings.Split(string(templates[name]), "\n")
		literal := templateAction.ReplaceAllStringFunc(string(templates[name]), func(action string) string {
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
func (r *recipe) unusedValues(c *chart, dir string) {
	g := r.graph
	if !c.content.Has(manifest.Clusters | manifest.Machines) {
		return
	}
	inside := lists.Filter(c.files, func(name string) bool { return isValuesFile(dir, name) && !revision.Within(name, path.Join(dir, "ci")) })
	outside := lists.Filter(g.looseValues, func(name string) bool {
		keys := slices.Collect(maps.Keys(maps.Collect(g.store.File(g.Tree, name).Document().Fields())))
		return 2*len(lists.Filter(keys, func(key string) bool { return c.keys[key] })) > len(keys)
	})
	for _, name := range lists.Set(append(inside, outside...)) {
		digest := manifest.Hash(path.Base(name), manifest.Canonical(g.store.File(g.Tree, name).Document()), path.Base(path.Dir(name)))
		r.incidental, r.exact = manifest.Hash(r.incidental, digest), append(r.exact, name)
		r.gap(valuesGap(name, 1, UnusedValues, digest))
	}
}

// Reasons of the gaps of a chart that no unit names.
const (
	Unexercised  = "the edited template text produces no output with the given values"
	UnusedValues = "this file looks like values for it, but no HelmRelease or Application uses them"
)

const giveValues = "give the values that you use with --values, or name the chart with --unrelated if it makes no machines"

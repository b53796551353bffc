package chart

import (
	"cmp"
	"maps"
	"path"
	"regexp"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/install"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wellknown"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/discover"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/valuesfile"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/revision"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// A script may install a chart with a values file that no HelmRelease or Application names. Such a file
// is recognized by its keys. If the template of a MachineDeployment has
//
//	replicas: {{ .Values.workers.count }}
//
// then a changed file that sets workers.count may be meant for this chart. This file collects the keys
// that a chart reads, and package valuesfile compares them with those of a file.

// KeysOf returns the value keys that the machine-related templates of a rendered unit's chart read.
// keys is nil if there is no such template, and ok is false if the chart is not available.
func KeysOf(c render.Chart) (keys *valuesfile.Chart, ok bool) {
	helmChart, isHelm := c.(*Chart)
	if !isHelm || helmChart.machineKeys == nil {
		return nil, false
	}
	return helmChart.machineKeys()
}

// MayReadFiles reports whether a template of a chart in git may read any of its files.
func MayReadFiles(c render.Chart) bool {
	helmChart, isHelm := c.(*Chart)
	return isHelm && helmChart.facts.readsFiles
}

// templatePicker returns the texts of the templates whose keys matter.
type templatePicker func(templatesByName map[string]string) []string

// keysInTree reads the files of a chart in git directly, because loading the chart may need a download.
func keysInTree(g *render.Graph, t *revision.Tree, dir string, files []string, pick templatePicker) *valuesfile.Chart {
	templates := map[string]string{}
	for _, file := range files {
		const archiveDepth = 0
		visitTexts(t, file, archiveDepth, func(name, text string) {
			if strings.Contains("/"+name, "/templates/") {
				templates[file+name] = text // file may be a packaged subchart with many templates
			}
		})
	}

	read := func(name string) []byte {
		text, _ := t.ReadFile(path.Join(dir, name)) // loading the chart reports it
		return text
	}
	return findKeys(g, pick(templates), read("values.yaml"), read(discover.ChartFile))
}

// keysInLoadedChart includes the dependencies. ok is false if one of them cannot be downloaded.
func keysInLoadedChart(g *render.Graph, c *Chart) (keys *valuesfile.Chart, ok bool) {
	loaded, err := c.Load()
	if err != nil {
		return nil, false
	}

	defaults, _ := loaded.File("values.yaml")
	metadata, _ := loaded.File(discover.ChartFile)
	return findKeys(g, machineTemplates(loaded.Templates()), defaults, metadata), true
}

// findKeys collects the value keys of the defaults, the subcharts and the texts of some templates.
func findKeys(g *render.Graph, texts []string, defaults, metadata []byte) *valuesfile.Chart {
	if len(texts) == 0 {
		return nil
	}

	keys := new(valuesfile.Chart)
	keys.AddFile(valuesfile.Read(g.Parse("values.yaml", defaults, manifest.WithoutPositions), defaults))
	chartYAML := g.Parse(discover.ChartFile, metadata, manifest.WithoutPositions).Document()
	for _, dependency := range chartYAML.Find("dependencies").Items() {
		keys.AddSubchart(cmp.Or(dependency.Find("alias").Text(), dependency.Find("name").Text()))
	}
	for _, text := range texts {
		keys.AddTemplate(text)
	}
	return keys
}

var calledTemplate = regexp.MustCompile(`\b(?:include|template)\s+"([^"]*)"`)

// machineTemplates lists the templates that may output a machine-related object, with the named
// templates that they call. It is empty if the chart has no such object.
func machineTemplates(templates map[string]string) []string {
	all := slices.Collect(maps.Values(templates))
	if !slices.ContainsFunc(all, mayGiveMachines) {
		return nil
	}

	const gitOpsObjects = manifest.Definitions
	related := gitOpsObjects // a Flux or Argo CD object may pass values on to a chart with pools
	mentionsHyperShift := func(text string) bool { return strings.Contains(text, wellknown.HyperShiftGroup) }
	if slices.ContainsFunc(all, mentionsHyperShift) {
		related |= manifest.ConfigMapsAndSecrets // NodePools refer to them
	}

	direct := lists.Filter(all, func(text string) bool {
		return mayGiveMachines(text) || manifest.ContentMentionedIn(text).Has(related)
	})
	return withCalledTemplates(direct, all)
}

func namesController(text string) bool {
	return install.MentionsInstaller(text) || install.MayInstallController(text)
}

var workloadKind = regexp.MustCompile(`\bkind: *["']?(Deployment|Job)\b`)

// installerTemplates lists the templates that may install a controller, with the named templates that they call.
func installerTemplates(templates map[string]string) []string {
	all := slices.Collect(maps.Values(templates))
	direct := lists.Filter(all, func(text string) bool { return namesController(text) || workloadKind.MatchString(text) })
	return withCalledTemplates(direct, all)
}

// withCalledTemplates adds to texts the `define` blocks of allFiles that they call, directly or indirectly.
func withCalledTemplates(texts, allFiles []string) []string {
	notYetCalled := namedTemplates{}
	for _, text := range allFiles {
		notYetCalled.add(text)
	}

	for i := 0; i < len(texts); i++ { // texts grows, so that the added blocks are searched too
		for _, call := range calledTemplate.FindAllStringSubmatch(texts[i], -1) {
			name := call[1]
			texts = append(texts, notYetCalled[name]...)
			delete(notYetCalled, name)
		}
	}
	return texts
}

// findTopLevelKeys collects the top-level keys of values.yaml, and each KEY in `.Values.KEY`.
func findTopLevelKeys(g *render.Graph, t *revision.Tree, dir string, files []string) map[string]bool {
	keys := map[string]bool{}
	for key := range g.Store().File(t, path.Join(dir, "values.yaml")).Document().Fields() {
		keys[key] = true
	}
	for _, name := range files {
		text, _ := t.ReadFile(name) // loading the chart reports it
		for _, m := range valuesKey.FindAllSubmatch(text, -1) {
			keys[string(m[1])] = true
		}
	}
	return keys
}

var valuesKey = regexp.MustCompile(`\.Values(?:\.| +")([\w-]+)`) // also as an argument of index or get

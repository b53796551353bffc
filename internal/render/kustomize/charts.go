package kustomize

import (
	"cmp"
	"path"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// Chart is an entry of helmCharts. Its paths start at the root of the revision.
type Chart struct {
	Spec model.Value
	// Dir is the chart's folder, "" if it has to be downloaded.
	Dir       string
	Namespace string
	// ValuesFile is "" for the chart's own values.
	ValuesFile       string
	AdditionalValues []string
}

// addChart handles an item of helmCharts in the kustomization l. Kustomize must not run Helm here, so
// the item is omitted from the build. If it is supported, Omission.Chart lets the caller render it instead.
func (p *Plan) addChart(l *layer, item model.Value) {
	name := item.Get("name").Text() + item.Get("chartName").Text() // helmChartInflationGenerator has the latter
	home := cmp.Or(l.field("helmGlobals").Get("chartHome").Text(), "charts")
	if version := item.Get("version").Text(); version != "" && item.Get("repo").Exists() {
		home = path.Join(home, name+"-"+version) // where kustomize keeps a chart that it pulled
	}
	chartDir := path.Join(home, name)
	chart := p.locateChart(l, item, chartDir)

	// Until it is rendered, the chart counts as changed if the item, a values file or a file of the chart does.
	const noParentKey = ""
	valuesFiles := pathValues(noParentKey, item)
	chartFolder := model.NewValue(manifest.StringNode(chartDir))
	fileHashes := p.addOmittedInputs(l, append(valuesFiles, chartFolder))
	o := Omission{Reason: unsupportedChart(name), Name: name, Digest: manifest.Canonical(item) + fileHashes}

	hasSupportedFields := item.Get("name").Exists() && !item.Get("nameTemplate").Exists()
	isRemoteOrMissing := func(file model.Value) bool { return p.locate(l, file.Text()) == "" }
	if hasSupportedFields && !slices.ContainsFunc(valuesFiles, isRemoteOrMissing) {
		o.Chart = chart
	}
	p.omit(l, item, o)
}

// locateChart resolves the paths of an entry. Its namespace defaults to that of the nearest kustomization.
func (p *Plan) locateChart(l *layer, item model.Value, chartDir string) *Chart {
	c := &Chart{Spec: item, Dir: p.locate(l, chartDir), Namespace: item.Get("namespace").Text()}
	for up := l; up != nil; up = up.parent {
		c.Namespace = cmp.Or(c.Namespace, up.field("namespace").Text())
	}
	if file := item.Get("valuesFile").Text(); file != "" {
		c.ValuesFile = p.locate(l, file)
	}
	c.AdditionalValues = lists.Map(manifest.StringItems(item.Get("additionalValuesFiles")), func(file string) string { return p.locate(l, file) })
	return c
}

package helm

import (
	"cmp"
	"slices"
	"strings"

	chart "helm.sh/helm/v4/pkg/chart/v2"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/partial"
)

// subchartConditions says whether each chart of a release is enabled, by Helm's path for it, such as
// cluster/charts/gpu. A value is true, false, or an unknown value of package partial:
//
//	dependencies: [{name: gpu, condition: gpu.enabled}]   # unknown if gpu.enabled is encrypted
//
// Helm itself sees a made-up stand-in for such a value, and may drop a subchart that is really installed.
type subchartConditions map[string]any

// findSubchartConditions takes the chart as it was loaded, and as processed: after Helm has dropped subcharts.
func findSubchartConditions(e *partial.Evaluator, values map[string]any, loaded, processed *chart.Chart) subchartConditions {
	conditions := subchartConditions{}
	conditions.add(e, values, chartInstance{path: loaded.Name(), loaded: loaded, processed: processed, enabled: true})
	return conditions
}

// chartInstance is a chart within a release. A subchart has one for each alias.
type chartInstance struct {
	path string
	// valuesPath leads from the values of the release to its own.
	valuesPath []string
	loaded     *chart.Chart
	// processed is nil if Helm has dropped the chart.
	processed *chart.Chart
	enabled   any
}

// add records a chart and all its subcharts.
func (conditions subchartConditions) add(e *partial.Evaluator, values map[string]any, parent chartInstance) {
	conditions[parent.path] = parent.enabled
	for _, sub := range parent.loaded.Dependencies() {
		for _, d := range entriesFor(parent.loaded, sub.Name()) {
			name := cmp.Or(d.Alias, d.Name)
			child := chartInstance{
				path:       parent.path + "/charts/" + name,
				valuesPath: append(slices.Clip(parent.valuesPath), name),
				loaded:     sub,
				processed:  dependencyNamed(parent.processed, name),
			}
			if _, seen := conditions[child.path]; seen {
				continue
			}

			// Below a dropped parent, Helm has decided nothing, and a subchart is enabled by default.
			enabledWithStandIns := child.processed != nil || parent.processed == nil
			child.enabled = e.SubchartEnabled(parent.enabled, values, conditionPaths(d, parent.valuesPath), enabledWithStandIns)
			conditions.add(e, values, child)
		}
	}
}

// entriesFor lists the entries of Chart.yaml for a subchart, and last an unconditional one: Helm installs
// a chart in the charts folder even if no entry matches it.
func entriesFor(parent *chart.Chart, name string) []*chart.Dependency {
	entries := slices.DeleteFunc(slices.Clone(parent.Metadata.Dependencies), func(d *chart.Dependency) bool { return d.Name != name })
	return append(entries, &chart.Dependency{Name: name})
}

func dependencyNamed(c *chart.Chart, name string) *chart.Chart {
	if c == nil {
		return nil
	}
	for _, sub := range c.Dependencies() {
		if sub.Name() == name {
			return sub
		}
	}
	return nil
}

// conditionPaths lists the values that enable a dependency: its conditions in order, then all tags.
func conditionPaths(d *chart.Dependency, parent []string) (paths [][]string) {
	for condition := range strings.SplitSeq(strings.TrimSpace(d.Condition), ",") {
		if condition != "" {
			paths = append(paths, slices.Concat(parent, strings.Split(condition, ".")))
		}
	}
	if len(d.Tags) > 0 {
		paths = append(paths, []string{"tags"})
	}
	return paths
}

// mayEnableMoreThan reports whether a chart that Helm has dropped has an unknown condition.
func (conditions subchartConditions) mayEnableMoreThan(processed *chart.Chart) bool {
	kept := map[string]bool{}
	for queue := []*chart.Chart{processed}; len(queue) > 0; queue = append(queue[1:], queue[0].Dependencies()...) {
		kept[queue[0].ChartFullPath()] = true
	}
	for path, enabled := range conditions {
		if _, known := enabled.(bool); !known && !kept[path] {
			return true
		}
	}
	return false
}

func enableAll(c *chart.Chart) {
	for _, d := range c.Metadata.Dependencies {
		d.Condition, d.Tags = "", nil
	}
	for _, sub := range c.Dependencies() {
		enableAll(sub)
	}
}

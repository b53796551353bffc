package helm

import (
	"cmp"
	"slices"
	"strings"

	chart "helm.sh/helm/v4/pkg/chart/v2"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/partial"
)

// subchart is an instance of a chart within a release.
type subchart struct {
	// path is Helm's name for it, and keys lead to its values.
	path string
	keys []string
	// enabled is true, false or unknown.
	enabled any
}

// findEnabled records whether a chart and each subchart is enabled, which may depend on unreadable
// values. declared has all subcharts. processed is the same chart after Helm has dropped those that the
// made-up values (stand-ins) disable, or nil if it was itself dropped.
func findEnabled(e *partial.Evaluator, declared, processed *chart.Chart, values map[string]any, current subchart, enabledByPath map[string]any) {
	enabledByPath[current.path] = current.enabled
	for _, sub := range declared.Dependencies() {
		requirements := slices.DeleteFunc(slices.Clone(declared.Metadata.Dependencies), func(d *chart.Dependency) bool { return d.Name != sub.Name() })
		// Helm installs a chart in the charts folder even if no entry matches it.
		for _, d := range append(requirements, &chart.Dependency{Name: sub.Name()}) {
			name := cmp.Or(d.Alias, d.Name)
			inner := subchart{path: current.path + "/charts/" + name, keys: append(slices.Clip(current.keys), name)}
			if _, seen := enabledByPath[inner.path]; seen {
				continue
			}
			kept := dependencyNamed(processed, name)
			enabledWithStandIns := kept != nil || processed == nil
			inner.enabled = e.SubchartEnabled(current.enabled, values, conditionPaths(d, current.keys), enabledWithStandIns)
			findEnabled(e, sub, kept, values, inner, enabledByPath)
		}
	}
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

// skipsSubcharts reports whether hidden values may enable a chart that the stand-ins disable.
func skipsSubcharts(processed *chart.Chart, enabledByPath map[string]any) bool {
	kept := map[string]bool{}
	for queue := []*chart.Chart{processed}; len(queue) > 0; queue = append(queue[1:], queue[0].Dependencies()...) {
		kept[queue[0].ChartFullPath()] = true
	}
	for path, enabled := range enabledByPath {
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

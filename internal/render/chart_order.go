package render

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

// A chart in git and the values of its HelmRelease or Application reach a cluster separately. This
// file renders a release with the chart of one revision and the values of the other.

// lookupOrigins are the units, each in its own revision, whose view a mixed release takes when it looks
// up its Flux sources, and its ConfigMaps and Secrets.
type lookupOrigins struct{ sources, values *node }

// lookupOrigin returns the unit from which an object is looked up. Normally that is the recipe's own.
func (r *Recipe) lookupOrigin(ref model.Reference) (*Graph, *node) {
	switch mixed := r.node.mixed; {
	case mixed == nil:
		return r.Graph, r.node
	case ref.Group == "":
		return mixed.values.Graph, mixed.values
	default:
		return mixed.sources.Graph, mixed.sources
	}
}

// IsReleaseOfGitChart reports whether a Flux or Argo CD object installs a chart from git, and was rendered.
func (u *Unit) IsReleaseOfGitChart() bool {
	if u.node == nil || u.Definition == nil || u.node.lastBuilt != nil || !u.Rendered() {
		return false
	}
	return slices.ContainsFunc(u.node.charts, func(c Chart) bool { return len(c.Files()) > 0 })
}

// KeepsPackagedChart reports whether Flux goes on using the chart of base when the release becomes next.
// source-controller packages a chart again only if its name, its version or the HelmChart's spec changes.
func KeepsPackagedChart(base, next *Unit) bool {
	if base.node.VersionedHelmChart == "" || base.node.VersionedHelmChart != next.node.VersionedHelmChart {
		return false
	}
	return base.Chart == next.Chart && base.ChartVersion == next.ChartVersion
}

// OldChartWithNewValues renders the files of base with the definition and values of head. It returns
// nil if that fails, or if the chart and the values do not both change.
func OldChartWithNewValues(base, head *Unit) *Unit {
	return renderMixed(base, head, lookupOrigins{sources: base.node, values: head.node})
}

// NewChartWithOldValues is the opposite of OldChartWithNewValues.
func NewChartWithOldValues(base, head *Unit) *Unit {
	return renderMixed(head, base, lookupOrigins{sources: base.node, values: base.node})
}

func renderMixed(files, values *Unit, origins lookupOrigins) *Unit {
	g := files.node.Graph
	n := *files.node
	n.definition = values.node.definition
	n.mixed = &origins
	n.sources = &remoteSources{wanted: true}
	g.plan(&n)

	digest := n.state.planned.Change
	if digest == files.node.state.planned.Change || digest == values.node.state.planned.Change {
		return nil
	}

	n.Render()
	if u := g.newUnit(&n, files.Parent); u.Rendered() {
		return u
	}
	return nil
}

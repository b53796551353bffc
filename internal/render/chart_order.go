package render

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

// A commit may edit both a chart in git and the values of its HelmRelease or Application. Different
// controllers pick up the two edits, so the cluster can pass through a state that neither commit has:
//
//	base     old chart, old values
//	between  old chart, new values (or the opposite), which may roll the pools by itself
//	head     new chart, new values
//
// This file renders that mixed state.

// lookupOrigins say in which revision a mixed release looks up objects. Each is the release's node in
// the base or in the head.
type lookupOrigins struct {
	sources *node // for its Flux sources
	values  *node // for the ConfigMaps and Secrets of valuesFrom
}

// lookupOrigin returns the unit from which an object is looked up. Normally that is the recipe's own.
func (r *Recipe) lookupOrigin(ref model.Reference) (*Graph, *node) {
	switch mixed := r.node.mixed; {
	case mixed == nil:
		return r.Graph, r.node
	case isConfigMapOrSecret(ref):
		return mixed.values.Graph, mixed.values
	default:
		return mixed.sources.Graph, mixed.sources
	}
}

// IsReleaseOfGitChart reports whether a Flux or Argo CD object installs a chart from git, and was rendered.
func (u *Unit) IsReleaseOfGitChart() bool {
	if u.node == nil || u.Definition == nil {
		return false
	}
	if outputIsFromEarlierCommit := u.node.lastGoodBuild != nil; outputIsFromEarlierCommit || !u.Rendered() {
		return false
	}
	return slices.ContainsFunc(u.node.charts, func(c Chart) bool { return len(c.Files()) > 0 })
}

// KeepsPackagedChart reports whether Flux goes on using the chart of base when the release becomes next.
// source-controller packages a chart again only if its name, its version or the HelmChart's spec changes.
func KeepsPackagedChart(base, next *Unit) bool {
	// This digest of the HelmChart's spec is empty unless it has reconcileStrategy: ChartVersion.
	oldSpec := base.node.VersionedHelmChart
	if oldSpec == "" || oldSpec != next.node.VersionedHelmChart {
		return false
	}
	return base.Chart == next.Chart && base.ChartVersion == next.ChartVersion
}

// OldChartWithNewValues renders the files of base with the definition and values of head. It returns
// nil if that fails, or if the chart and the values do not both change.
func OldChartWithNewValues(base, head *Unit) *Unit {
	return renderMixed(base, head, lookupOrigins{sources: base.node, values: head.node})
}

// NewChartWithOldValues is the opposite of OldChartWithNewValues. Only the files are new: the Flux source
// objects are still those of base.
func NewChartWithOldValues(base, head *Unit) *Unit {
	return renderMixed(head, base, lookupOrigins{sources: base.node, values: base.node})
}

func renderMixed(filesFrom, valuesFrom *Unit, origins lookupOrigins) *Unit {
	g := filesFrom.node.Graph
	mixed := *filesFrom.node
	mixed.definition = valuesFrom.node.definition
	mixed.mixed = &origins
	mixed.sources = &remoteSources{wanted: true} // do not postpone downloads
	g.plan(&mixed)

	inputDigest := func(n *node) string { return n.state.planned.Change }
	if digest := inputDigest(&mixed); digest == inputDigest(filesFrom.node) || digest == inputDigest(valuesFrom.node) {
		return nil // the mix is just the base or the head
	}

	mixed.Render()
	if u := g.newUnit(&mixed, filesFrom.Parent); u.Rendered() {
		return u
	}
	return nil
}

package render

import (
	"errors"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// With --unrelated, the user claims that a unit, such as a Kustomization or HelmRelease, makes no machines.
// This file looks for pools that refute the claim. The receivers are all views of one unit: Recipe while it
// is planned, UnitInfo for what it reads, node inside the graph, and Unit for other packages.

// poolEvidence is what the objects, files and charts of a unit show of machine pools.
type poolEvidence int

const (
	noPools poolEvidence = iota
	// renderedPools are in the output.
	renderedPools
	// unrenderedPools are in a file, a chart or a child that is not built, and missing from the output.
	unrenderedPools
)

// ShowsPools reports whether anything available without a download shows that a unit makes machines.
func (u *Unit) ShowsPools() bool { return u.poolEvidence != nil && u.poolEvidence() != noPools }

// PoolChart is a chart that can be searched for pools.
type PoolChart interface {
	Chart
	// HasPoolsOffline searches the parts of the chart that need no download.
	HasPoolsOffline() bool
	// HasPoolsAsLoaded searches what rendering loaded, and reports whether that is the whole chart.
	HasPoolsAsLoaded() (found, isComplete bool)
}

type kustomizeChart struct {
	PoolChart
	name string
}

// UseResourceChart records an entry of a kustomization's helmCharts.
func (r *Recipe) UseResourceChart(name string, c PoolChart) {
	r.resourceCharts = append(r.resourceCharts, kustomizeChart{c, name})
}

// NoteTargetedPools records that the patches of a unit select pools.
func (r *Recipe) NoteTargetedPools() { r.patchesPools = true }

// findPoolEvidence searches the unit's output, and then its charts, definition and files. If some pools are
// rendered and others are known to be missing, the result is unrenderedPools.
func (n *node) findPoolEvidence() poolEvidence {
	inCharts := n.searchCharts()
	switch {
	case inCharts == poolsInIncompleteChart, n.hasGap(Gap.hidesPools):
		return unrenderedPools
	case slices.ContainsFunc(n.objects(), func(o *Object) bool { return showsPool(o.Object) }):
		return renderedPools
	case n.id.Kind == manifest.ApplicationSet.Kind && len(n.objects()) > 0:
		return noPools // each generated Application is searched by itself
	case inCharts == poolsInChart, n.isDefined() && showsPool(n.definition.Object), n.FilesShowPools():
		return unrenderedPools
	}
	return noPools
}

// UnbuiltPoolsError wraps the error of a remote part that cannot be built, but whose available files
// show pools.
type UnbuiltPoolsError struct{ Err error }

func (e UnbuiltPoolsError) Error() string { return e.Err.Error() }
func (e UnbuiltPoolsError) Unwrap() error { return e.Err }

// hidesPools reports whether a part that was not rendered has pools, judging by its available files or by
// the edits, such as patches, that the kustomization applies to it.
func (gap Gap) hidesPools() bool {
	_, found := errors.AsType[UnbuiltPoolsError](gap.Err)
	return found || gap.editsShowPools()
}

// chartEvidence is what the templates of a unit's charts show.
type chartEvidence int

const (
	noPoolsInCharts chartEvidence = iota
	poolsInChart
	// poolsInIncompleteChart means that rendering could load only a part of such a chart.
	poolsInIncompleteChart
)

func (n *node) searchCharts() chartEvidence {
	// Under --unrelated, rendering skips an entry of helmCharts unless it shows pools offline. Leave out
	// the entries that show none, because searchLoadedCharts would load them.
	resourceChartsWithPools := lists.FilterMap(n.resourceCharts, func(c kustomizeChart) (PoolChart, bool) { return c, c.HasPoolsOffline() })
	releaseCharts := lists.FilterMap(n.charts, func(c Chart) (PoolChart, bool) {
		searchable, ok := c.(PoolChart)
		return searchable, ok
	})

	switch {
	case n.isRendered():
		return searchLoadedCharts(append(resourceChartsWithPools, releaseCharts...))
	case slices.ContainsFunc(releaseCharts, PoolChart.HasPoolsOffline), len(resourceChartsWithPools) > 0:
		return poolsInChart
	}
	return noPoolsInCharts
}

func searchLoadedCharts(charts []PoolChart) chartEvidence {
	evidence := noPoolsInCharts
	for _, c := range charts {
		switch hasPools, isComplete := c.HasPoolsAsLoaded(); {
		case hasPools && !isComplete:
			evidence = poolsInIncompleteChart
		case hasPools && evidence == noPoolsInCharts:
			evidence = poolsInChart
		}
	}
	return evidence
}

func showsPool(o *model.Object) bool { return kinds.ShapesMachines(o, nil) }

// FilesShowPools reports whether a file that a unit reads or names has a pool, or patches one.
func (info *UnitInfo) FilesShowPools() bool {
	if info.patchesPools {
		return true
	}

	// Besides the files that are read here, the real tool may read those that the unit's configuration or
	// one of its unrendered parts names.
	return slices.ContainsFunc(slices.Concat(info.inputFiles, info.owned.named, info.owned.namedByGaps), info.fileShowsPools)
}

func (info *UnitInfo) fileShowsPools(name string) bool {
	if !MayAffectOutput(name) || info.isOnlyChartContent(name) {
		return false // searchCharts covers a chart's own files, some of which are only examples
	}

	f := info.Graph.Manifests(name)
	isValidYAML := f != nil && f.Err == nil
	if hasOnlyObjects := isValidYAML && len(f.Other) == 0; hasOnlyObjects {
		return slices.ContainsFunc(f.Objects, showsPool)
	}

	// Values, templates and programs hold a pool as text.
	text, _ := info.Graph.Tree.ReadFile(name) // a file that cannot be read shows nothing
	if isValidYAML {
		return len(kinds.ManifestsInText(string(text))) > 0
	}
	return kinds.MentionsMachineAPI(string(text))
}

// LeadsToPools reports whether a unit or one below it shows pools.
func (u *Unit) LeadsToPools() bool {
	return u.ShowsPools() || u.node != nil && u.node.childrenShowPools()
}

func (n *node) childrenShowPools() bool {
	for _, child := range n.Graph.children([]*node{n}) {
		if !child.isPlanned() || child.isIgnored { // an unplanned child is applied by another unit
			continue
		}
		// A child that does not build has no children in the graph. findLostPools finds them in its files.
		if child.findPoolEvidence() != noPools || child.findLostPools().any() || child.childrenShowPools() {
			return true
		}
	}
	return false
}

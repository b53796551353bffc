package render

import (
	"errors"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// poolEvidence is what the objects, files and charts of a unit show of machine pools. It is used to
// check the user's claim (--unrelated) that the unit makes no machines.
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

// UseResourceChart records a chart that a kustomization includes.
func (r *Recipe) UseResourceChart(name string, c PoolChart) {
	r.resourceCharts = append(r.resourceCharts, kustomizeChart{c, name})
}

// NoteTargetedPools records that the patches of a unit select pools.
func (r *Recipe) NoteTargetedPools() { r.patchesPools = true }

// findPoolEvidence searches the unit's output, then its charts, definition and files.
func (n *node) findPoolEvidence() poolEvidence {
	inCharts, chartIsMissing := n.searchCharts()
	switch {
	case chartIsMissing, n.output != nil && slices.ContainsFunc(n.output.Gaps, Gap.hidesPools):
		return unrenderedPools
	case slices.ContainsFunc(n.objects(), func(o *Object) bool { return showsPool(o.Object) }):
		return renderedPools
	case n.id.Kind == manifest.ApplicationSet.Kind && len(n.objects()) > 0:
		return noPools // each generated Application is searched by itself
	case inCharts, n.definition != nil && showsPool(n.definition.Object):
		return unrenderedPools
	case n.FilesShowPools():
		return unrenderedPools
	}
	return noPools
}

// UnbuiltPoolsError wraps the error of a remote part that cannot be built, but whose available files
// show pools.
type UnbuiltPoolsError struct{ Err error }

func (e UnbuiltPoolsError) Error() string { return e.Err.Error() }
func (e UnbuiltPoolsError) Unwrap() error { return e.Err }

func (gap Gap) hidesPools() bool {
	_, found := errors.AsType[UnbuiltPoolsError](gap.Err)
	return found || gap.editsShowPools()
}

// searchCharts reports whether a chart of the unit has pools, and whether such a chart is loaded only
// in part.
func (n *node) searchCharts() (found, missing bool) {
	// Rendering always loads an included chart that has pools, even if --unrelated names it.
	loaded := lists.FilterMap(n.resourceCharts, func(c kustomizeChart) (PoolChart, bool) { return c, c.HasPoolsOffline() })
	for _, c := range n.charts {
		switch c, searchable := c.(PoolChart); {
		case !searchable:
			continue
		case n.output == nil:
			found = found || c.HasPoolsOffline()
		default:
			loaded = append(loaded, c)
		}
	}
	if n.output == nil {
		return found || len(loaded) > 0, false
	}

	for _, c := range loaded {
		if hasPools, isComplete := c.HasPoolsAsLoaded(); hasPools {
			found = true
			missing = missing || !isComplete
		}
	}
	return found, missing
}

func showsPool(o *model.Object) bool { return kinds.ShapesMachines(o, nil) }

// FilesShowPools reports whether a file that a unit reads or names has a pool, or patches one.
func (info *UnitInfo) FilesShowPools() bool {
	if info.patchesPools {
		return true
	}

	return slices.ContainsFunc(slices.Concat(info.inputFiles, info.owned.named, info.owned.namedByGaps), info.fileShowsPools)
}

func (info *UnitInfo) fileShowsPools(name string) bool {
	if !MayAffectOutput(name) || info.isOnlyChartContent(name) {
		return false // searchCharts covers a chart's own files, some of which are only examples
	}

	f := info.Graph.Manifests(name)
	if f != nil && f.Err == nil && len(f.Other) == 0 {
		return slices.ContainsFunc(f.Objects, showsPool)
	}

	// Values, templates and programs hold a pool as text.
	text, _ := info.Graph.Tree.ReadFile(name) // a file that cannot be read shows nothing
	if f != nil && f.Err == nil {
		return len(kinds.ManifestsInText(string(text))) > 0
	}
	return kinds.MentionsMachineAPI(string(text))
}

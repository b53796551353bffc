package render

import (
	"errors"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// evidence is what the objects, files and charts of a unit show of pools.
type evidence int

const (
	noPools evidence = iota
	// renderedPools are in the output.
	renderedPools
	// unrenderedPools are in a file, a chart or a child that is not built, and missing from the output.
	unrenderedPools
)

// ShowsPools reports whether anything at hand shows that a unit makes machines. Nothing is downloaded for that.
func ShowsPools(u *Unit) bool { return u.evidence != nil && u.evidence() != noPools }

// PoolChart is a chart that can be searched for pools.
type PoolChart interface {
	Chart
	// PoolsAtHand searches the parts that need no download.
	PoolsAtHand() bool
	// PoolsLoaded searches what rendering got of the chart, and says whether that is all of it.
	PoolsLoaded() (found, whole bool)
}

type partChart struct {
	PoolChart
	name string
}

// UsePartChart records a chart that is one of the resources of a unit.
func UsePartChart(r *Recipe, name string, c PoolChart) {
	r.partCharts = append(r.partCharts, partChart{c, name})
}

// NoteTargetedPools records that the patches of a unit select pools.
func NoteTargetedPools(r *Recipe) { r.targetsPools = true }

func (n *node) findEvidence() evidence {
	inCharts, chartIsMissing := n.searchCharts()
	switch {
	case chartIsMissing, n.output != nil && slices.ContainsFunc(n.output.Gaps, lacksPools):
		return unrenderedPools
	case slices.ContainsFunc(n.objects(), func(o *Object) bool { return showsPool(o.Object) }):
		return renderedPools
	case n.id.Kind == manifest.ApplicationSet.Kind && len(n.objects()) > 0:
		return noPools // its Applications answer for their files
	case inCharts, n.def != nil && showsPool(n.def.Object):
		return unrenderedPools
	case FilesShowPools(n.Recipe):
		return unrenderedPools
	}
	return noPools
}

// WithPools wraps the error of a remote part that cannot be built, although what is at hand of it shows pools.
type WithPools struct{ Err error }

func (e WithPools) Error() string { return e.Err.Error() }
func (e WithPools) Unwrap() error { return e.Err }

func lacksPools(gap Gap) bool {
	_, found := errors.AsType[WithPools](gap.Err)
	return found
}

// searchCharts also reports whether a chart with pools could not be loaded.
func (n *node) searchCharts() (found, missing bool) {
	loaded := lists.Pick(n.partCharts, func(c partChart) (PoolChart, bool) { return c, c.PoolsAtHand() }) // the build skips no such chart
	for _, c := range n.charts {
		switch c, searchable := c.(PoolChart); {
		case !searchable:
		case n.output == nil:
			found = found || c.PoolsAtHand()
		default:
			loaded = append(loaded, c)
		}
	}
	if n.output == nil {
		return found || len(loaded) > 0, false
	}

	for _, c := range loaded {
		if hasPools, whole := c.PoolsLoaded(); hasPools {
			found = true
			missing = missing || !whole
		}
	}
	return found, missing
}

func showsPool(o *model.Object) bool { return kinds.ShapesMachines(o, nil) }

// FilesShowPools reports whether a file that a unit reads or names has a pool, or patches one.
func FilesShowPools(r *Recipe) bool {
	if r.targetsPools {
		return true
	}

	planned := node{Recipe: r, def: r.Definition()} // the recipe may not be sealed
	return slices.ContainsFunc(slices.Concat(r.inputs, r.owned.named, r.owned.ofParts), planned.fileShowsPools)
}

func (n *node) fileShowsPools(name string) bool {
	if !Configures(name) || n.carries(name) {
		return false // a chart answers for its own files, some of which are examples
	}

	f := n.Graph.Manifests(name)
	if f != nil && f.Err == nil && len(f.Other) == 0 {
		return slices.ContainsFunc(f.Objects, showsPool)
	}

	// Values, templates and programs hold a pool as text.
	text, _ := n.Graph.Tree.ReadFile(name) // a file that cannot be read shows nothing
	if f != nil && f.Err == nil {
		return len(kinds.ManifestsInText(string(text))) > 0
	}
	return kinds.Mentioned(string(text))
}

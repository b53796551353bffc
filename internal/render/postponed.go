package render

import (
	"errors"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// A Flux Kustomization or an Application may read another repository. A comparison of two revisions often
// does not need its output, so the download is postponed: the unit is planned without it and stays pending.
// If a caller asks for the output after all, Graph.Complete downloads the source and plans the unit again.

// errPostponed makes a planner treat a postponed source like one that is not available.
var errPostponed = errors.New("it is not downloaded yet")

// remoteSources is the download state of a unit's git sources and OCI artifacts.
type remoteSources struct {
	// postponed are those that the current plan lacks.
	postponed []GitSource
	// wanted is true once a caller needs the unit's output, so that it is not postponed again.
	wanted bool
}

// postpone reports whether the download of a source can wait, and records it if so.
func (r *Recipe) postpone(src GitSource) bool {
	g, sources := r.Graph, r.node.sources
	switch {
	case !g.isComparison(), g.wantsAllSources:
		return false
	case g.IsCatalog(): // the graph exists to answer Helm's `lookup`, which needs the objects now
		return false
	case g.Remote == nil, !strings.Contains(src.URL, ":"): // downloads are off, or the source has no remote address
		return false
	case sources == nil: // only a unit with a Flux or Argo CD object can wait
		return false
	case sources.wanted:
		return false
	}
	sources.postponed = append(sources.postponed, src)
	return true
}

func (n *node) isPostponed() bool { return n.sources != nil && len(n.sources.postponed) > 0 }

// Postponed reports whether the unit is pending because its source is not downloaded yet. Such a
// unit may define others, or deliver their sources and values.
func (u *Unit) Postponed() bool { return u.Pending && u.node.isPostponed() }

// LacksInput reports whether the unit names a source, ConfigMap or Secret that no unit has delivered.
func (u *Unit) LacksInput() bool {
	return u.node != nil && slices.ContainsFunc(u.node.lookups, func(l lookup) bool { return len(l.found) == 0 })
}

// OpenSources downloads the sources of all units, and finds the units that those define.
func (g *Graph) OpenSources() error {
	g.wantsAllSources = true
	if !g.replanPostponed(g.defined) {
		return nil
	}
	return g.expandUntilStable()
}

// replanPostponed downloads the sources of the postponed nodes and plans those again. It reports
// whether there were any.
func (g *Graph) replanPostponed(nodes []*node) bool {
	nodes = lists.Filter(nodes, (*node).isPostponed)
	var downloads []func()
	for _, n := range nodes {
		n.sources.wanted = true
		for _, src := range n.sources.postponed {
			downloads = append(downloads, func() { _, _ = g.DownloadSource(src) }) // Planning asks again, and handles any error.
		}
	}
	downloadInParallel(downloads)
	g.planAll(nodes)
	return len(nodes) > 0
}

package render

import "slices"

// At first, a graph downloads nothing that --unrelated names, so that an unchanged add-on costs no
// request. If such a unit turns out to be changed, WithDownloads gives a second graph that renders it.

// SkipsDownload reports whether a remote source or part is left out because --unrelated matches one of
// its names, and records that. It must be called during planning.
func (r *Recipe) SkipsDownload(names ...string) bool {
	if r.downloadsUnrelated() || !r.Graph.IsUnrelated(names...) {
		return false
	}
	r.skipsDownload = true
	return true
}

func (info *UnitInfo) downloadsUnrelated() bool { return info.Graph.unrelatedToDownload[info.node.id] }

// SkippedDownload reports whether WithDownloads may render more of the unit.
func (u *Unit) SkippedDownload() bool {
	if u.node == nil || u.exclusion == byIgnore || u.node.downloadsUnrelated() {
		return false
	}
	return u.node.skipsDownload || slices.ContainsFunc(u.Gaps, func(gap Gap) bool { return gap.Kind == NotDownloaded })
}

// WithDownloads returns a new graph of the same revision, in which some units, of either revision, get
// their remote content although --unrelated names them. All other output comes from the cache.
func (g *Graph) WithDownloads(units []*Unit) (*Graph, error) {
	in := g.Input
	in.unrelatedToDownload = withIDsOf(units, g.unrelatedToDownload)
	return g.withInput(in)
}

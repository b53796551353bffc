package render

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
)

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

	g := info.Graph
	return OncePerRenderer(g, poolsInFileKey{name, g.Tree.ID(name)}, func() bool { return g.contentShowsPools(name) })
}

// poolsInFileKey lets all units and revisions share the search of a file, which may be a large Secret.
type poolsInFileKey struct{ name, id string }

func (g *Graph) contentShowsPools(name string) bool {
	f := g.Manifests(name)
	isValidYAML := f != nil && f.Err == nil
	if isValidYAML && len(f.Other) == 0 { // The file has only objects.
		return slices.ContainsFunc(f.Objects, g.showsPool)
	}

	// Values, templates and programs hold a pool as text.
	text, _ := g.Tree.ReadFile(name) // a file that cannot be read shows nothing
	if isValidYAML {
		return len(kinds.ManifestsInText(string(text))) > 0
	}
	return kinds.MentionsMachineAPI(string(text))
}

// NoteTargetedPools records that the patches of a unit select pools.
func (r *Recipe) NoteTargetedPools() { r.patchesPools = true }

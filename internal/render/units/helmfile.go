package units

import (
	"path"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/discover"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// planHelmfile plans a helmfile, or a folder of them. Helmfile is not run, so its output is a gap, which
// needs an approval when a file changes that the helmfile refers to. For apps/helmfile.yaml:
//
//	apps/values.yaml   nearby and referenced: an input, covered by the approval's main digest
//	apps/unused.yaml   only nearby: an edit is no change, although stored approvals cover it
//	shared/sizes.yaml  referenced through a template: owned by the gap, with a digest of its own
func planHelmfile(r *render.Recipe, file string) {
	g, dir := r.Graph, path.Dir(file)
	r.Immediate = true // run even if unchanged: the objects that the helmfile reads (Gap.MayRead) may change

	helmfiles := []string{file}
	if discover.InHelmfileFolder(file) {
		helmfiles = lists.Filter(g.Tree.Files(dir), discover.InHelmfileFolder)
	}
	nearby := helmfiles
	if hasStandardName := discover.IsMarker(file); hasStandardName {
		nearby = nearbyFiles(g, file)
	}
	addNearbyFilesToApproval(r, nearby)

	sortedNearby := lists.SortedUnique(nearby)
	isElsewhere := func(name string) bool {
		_, isNearby := slices.BinarySearch(sortedNearby, name)
		return !isNearby
	}

	referenced := g.ReferencedByOwnReleases(helmfiles)
	inputs := lists.Filter(referenced, func(name string) bool { return !isElsewhere(name) && !g.IsApproval(g.Tree, name) })
	for _, name := range inputs {
		r.RecordInput(path.Base(name), g.Tree.ID(name))
	}
	r.ListFiles(g.WorkTree(), inputs, nestedHelmfiles(g, file, referenced))
	r.Own(dir, lists.Filter(referenced, isElsewhere), nil)

	// Older versions of this program took {{ .Release.Name }} for a wildcard. Their approvals must stay valid.
	r.OwnedFormerly(lists.Filter(g.ReferencedFiles(helmfiles), isElsewhere))

	gap := render.UnsupportedGap("helmfiles are not supported")
	gap.MayRead.Objects = kinds.Links(g.Store().File(g.Tree, file).Document())
	r.AddGap(gap)
}

// nestedHelmfiles lists the included helmfiles that need no unit of their own. Only a helmfile with a
// standard name absorbs others, and only those without one, so that two cannot absorb each other.
func nestedHelmfiles(g *render.Graph, file string, referenced []string) []string {
	if !discover.IsMarker(file) {
		return nil
	}
	return lists.Filter(referenced, func(name string) bool {
		return !discover.IsMarker(name) && discover.IsHelmfile(g.Tree, g.Store(), name)
	})
}

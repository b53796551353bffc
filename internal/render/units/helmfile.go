package units

import (
	"path"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/discover"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// planHelmfile plans a helmfile, or a folder of them. Helmfile is not run, so its output is unknown: a gap.
// An edit of a file that it refers to therefore needs an approval. For apps/helmfile.yaml:
//
//	File                                An edit needs an approval   An edit voids an earlier approval
//	apps/values.yaml, referenced        yes                         yes
//	apps/unused.yaml, merely nearby     no                          yes
//	shared/sizes.yaml, via a template   yes                         yes
func planHelmfile(r *render.Recipe, file string) {
	g, dir := r.Graph, path.Dir(file)
	r.Immediate = true // run even if unchanged: the objects that the helmfile reads (Gap.MayRead) may change

	helmfiles := []string{file}
	if discover.InHelmfileFolder(file) {
		helmfiles = lists.Filter(g.Tree.Files(dir), discover.InHelmfileFolder)
	}
	nearby := helmfiles
	if discover.IsMarker(file) { // It has the standard name.
		nearby = nearbyFiles(g, file)
	}
	addNearbyFilesToApproval(r, nearby) // an approval holds only for this content of theirs

	sortedNearby := lists.SortedUnique(nearby)
	isElsewhere := func(name string) bool {
		_, isNearby := slices.BinarySearch(sortedNearby, name)
		return !isNearby
	}

	// In a path, {{ .Release.Name }} stands for the releases that these helmfiles declare.
	referenced := g.ReferencedByOwnReleases(helmfiles)

	// An edit of a referenced file nearby makes the helmfile count as changed.
	inputs := lists.Filter(referenced, func(name string) bool { return !isElsewhere(name) && !g.IsApproval(g.Tree, name) })
	for _, name := range inputs {
		r.RecordInput(path.Base(name), g.Tree.ID(name))
	}
	absorbed := nestedHelmfiles(g, file, referenced)
	r.ListFiles(g.WorkTree(), inputs, absorbed) // only their names: the files that it reads, and that it applies

	// Referenced files elsewhere are attached to the gap, which compares them by a separate digest.
	var noFoldersToSearch []string
	r.Own(dir, lists.Filter(referenced, isElsewhere), noFoldersToSearch)

	// Older versions of this program took {{ .Release.Name }} for a wildcard. Their approvals must stay valid.
	referencedByAnyRelease := g.ReferencedFiles(helmfiles)
	r.OwnedFormerly(lists.Filter(referencedByAnyRelease, isElsewhere))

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

package units

import (
	"path"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/discover"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// planHelmfile plans a helmfile, or a folder of them. Helmfile is not run, so the result is a gap (an
// unrendered part) that counts as changed when a file that the helmfile refers to changes.
func planHelmfile(r *render.Recipe, file string) {
	g, dir := r.Graph, path.Dir(file)
	r.Immediate = true // run even if unchanged: the objects that the helmfile reads (Gap.MayRead) may change

	roots := []string{file}
	if discover.InHelmfileFolder(file) {
		roots = lists.Filter(g.Tree.Files(dir), discover.InHelmfileFolder)
	}
	// Older versions of this program matched more files. Their approvals must stay valid (OwnedFormerly).
	referencedInOlderVersions := g.ReferencedFiles(roots)
	referenced := g.ReferencedByOwnReleases(roots)

	// Referenced files nearby are inputs of the unit. Those elsewhere get a separate digest (Own).
	nearby := roots
	if discover.IsMarker(file) {
		nearby = nearbyFiles(g, file)
	}
	addNearbyFilesToApproval(r, nearby)

	nearby = lists.SortedUnique(nearby)
	var inputs, elsewhere []string
	for _, name := range referenced {
		if _, isNearby := slices.BinarySearch(nearby, name); !isNearby {
			elsewhere = append(elsewhere, name)
		} else if !g.IsApproval(g.Tree, name) {
			inputs = append(inputs, name)
			r.RecordInput(path.Base(name), g.Tree.ID(name))
		}
	}
	r.ListFiles(g.WorkTree(), inputs, nestedHelmfiles(g, file, referenced))
	r.Own(dir, elsewhere, nil)
	r.OwnedFormerly(lists.Filter(referencedInOlderVersions, func(name string) bool {
		_, isNearby := slices.BinarySearch(nearby, name)
		return !isNearby
	}))

	config := g.Store().File(g.Tree, file).Document()
	gap := render.UnsupportedGap("helmfiles are not supported")
	gap.MayRead.Objects = kinds.Links(config)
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

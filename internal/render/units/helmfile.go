package units

import (
	"path"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/discover"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// planHelmfile plans a helmfile, or a folder of them. It is not rendered, and changes with the files
// that it names.
func planHelmfile(r *render.Recipe, file string) {
	g, dir := r.Graph, path.Dir(file)
	r.Immediate = true // the gap must exist even if the helmfile is unchanged, since its Uses may change

	roots := []string{file}
	if discover.InHelmfileFolder(file) {
		roots = lists.Filter(g.Tree.Files(dir), discover.InHelmfileFolder)
	}
	formerlyReferenced := render.ReferencedFiles(g, roots)
	referenced := render.ReferencedByOwnReleases(g, roots)

	// Stored approvals cover all files in a helmfile's folder, and cover the other files by a separate
	// digest.
	nearby := roots
	if discover.IsMarker(file) {
		nearby = nearbyFiles(g, file)
	}
	for _, name := range nearby {
		if !g.IsApproval(g.Tree, name) {
			r.Record(render.OnlyInApproval, path.Base(name), g.Tree.ID(name))
		}
	}

	nearby = lists.SortedUnique(nearby)
	var inputs, elsewhere []string
	for _, name := range referenced {
		if _, isNearby := slices.BinarySearch(nearby, name); !isNearby {
			elsewhere = append(elsewhere, name)
		} else if !g.IsApproval(g.Tree, name) {
			inputs = append(inputs, name)
			r.Record(render.InDigest, path.Base(name), g.Tree.ID(name))
		}
	}
	r.ListFiles(g.WorkTree(), inputs, nestedHelmfiles(g, file, referenced))
	r.Own(dir, elsewhere, nil)
	r.OwnedFormerly(lists.Filter(formerlyReferenced, func(name string) bool {
		_, isNearby := slices.BinarySearch(nearby, name)
		return !isNearby
	}))

	config := g.Store().File(g.Tree, file).Document()
	r.AddGap(render.Gap{Reason: "helmfiles are not supported", How: render.RenderIt, MayBeUnrelated: true, Uses: kinds.Links(config)})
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

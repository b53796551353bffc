package units

import (
	"path"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/discover"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// helmfile plans a helmfile, or a folder of them. It is not rendered, and changes with the files that it reaches.
func helmfile(r *render.Recipe, file string) {
	g, dir := r.Graph, path.Dir(file)
	r.Immediate = true // the gap names inputs that may change while the helmfile does not

	roots := []string{file}
	if discover.InHelmfileFolder(file) {
		roots = lists.Filter(g.Tree.Files(dir), discover.InHelmfileFolder)
	}
	byAnyRelease := render.Reached(g, roots)
	reached := render.ReachedByOwnReleases(g, roots)

	// Stored approvals hold all files around a helmfile, and those elsewhere as a supplement.
	around := roots
	if discover.IsMarker(file) {
		around = filesAround(g, file)
	}
	for _, name := range around {
		if !g.IsApproval(g.Tree, name) {
			r.Record(render.OnlyInApproval, path.Base(name), g.Tree.ID(name))
		}
	}

	around = lists.Set(around)
	var inputs, elsewhere []string
	for _, name := range reached {
		if _, isAround := slices.BinarySearch(around, name); !isAround {
			elsewhere = append(elsewhere, name)
		} else if !g.IsApproval(g.Tree, name) {
			inputs = append(inputs, name)
			r.Record(render.InDigest, path.Base(name), g.Tree.ID(name))
		}
	}
	r.ListFiles(g.WorkTree(), inputs, nestedHelmfiles(g, file, reached))
	r.Own(dir, elsewhere, nil)
	r.OwnedFormerly(lists.Filter(byAnyRelease, func(name string) bool {
		_, isAround := slices.BinarySearch(around, name)
		return !isAround
	}))

	config := g.Store().File(g.Tree, file).Document()
	r.AddGap(render.Gap{Reason: "helmfiles are not supported", How: render.RenderIt, MayBeUnrelated: true, Uses: kinds.Links(config)})
}

// nestedHelmfiles lists those that need no unit of their own. Only a helmfile with the usual name
// takes in others, and only those without it, so that two cannot take in each other.
func nestedHelmfiles(g *render.Graph, file string, reached []string) []string {
	if !discover.IsMarker(file) {
		return nil
	}
	return lists.Filter(reached, func(name string) bool {
		return !discover.IsMarker(name) && discover.IsHelmfile(g.Tree, g.Store(), name)
	})
}

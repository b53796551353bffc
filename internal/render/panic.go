package render

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
)

// A bug that one folder's files trigger must not stop the check of a whole repository. So a panic while a unit is
// planned or rendered becomes a gap of that unit:
//
//	In a step     The inputs are known, so the gap blocks only a change of them.
//	In planning   Any file may be an input, so the gap blocks every change.

// panicGap takes the place of the output of a unit, for an error of panics.Catch.
func panicGap(err error) Gap {
	const remedy = "look for a mistake in its files, and report the bug with those files, secrets removed"
	return Gap{Reason: err.Error(), Err: err, Advice: Advice{Remedy: model.Advise(remedy), MayBeUnrelated: true}}
}

// afterPanic returns the recipe that replaces r, whose planning has panicked. Of that half-written plan, it keeps
// only the names for --unrelated, and the files, in which pools would refute that flag.
func (r *Recipe) afterPanic(err error) *Recipe {
	g := r.Graph
	failed := g.recipeFor(r.node)
	failed.Names, failed.isIgnored = r.Names, r.isIgnored
	failed.inputFiles, failed.claimedFolders = r.inputFiles, r.claimedFolders
	if folder := r.owned.folder; folder != "" {
		failed.Own(folder, g.Tree.Files(folder), nil)
	}
	failed.Content, failed.Immediate = AnyContent, true
	failed.addRevisionToApproval()

	gap := panicGap(err)
	gap.Reason += "; its inputs are unknown, so every change may affect it"
	failed.AddGap(gap)
	return failed
}

type revisionDigestKey struct{}

// revisionDigest changes with every file of the revision, except approvals.
func (g *Graph) revisionDigest() string {
	return OncePerGraph(g, revisionDigestKey{}, func() string {
		var parts []string
		for _, name := range slices.Sorted(slices.Values(g.withoutApprovals(g.Tree.Files(".")))) {
			parts = append(parts, name, g.Tree.ID(name))
		}
		return manifest.Hash(parts...)
	})
}

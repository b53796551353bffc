package pipeline

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/target"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/revision"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// If a Kustomization or chart does not build in the base, the cluster still has the objects of the last
// commit at which it did. A change that repairs it also applies every edit since then. So this file
// replaces the base of such a unit by that last build.

// SearchLimit is how many first-parent commits before the base are searched.
const SearchLimit = 50

// Repair is a unit that does not build in the base, and that the change repairs or removes.
type Repair struct {
	// Unit is the broken unit of the base, as it was before the search.
	Unit   *target.Unit
	Search Search
	// Commit is the one at which the unit last built. It is empty unless Search is Found.
	Commit string
}

// Search says how the search for the last build ended.
type Search int

// The results of a search.
const (
	// NeverBuilt means that the search reached a commit without the unit, or the first commit.
	NeverBuilt Search = iota
	// Found means that the unit's objects in the base were taken from an earlier commit.
	Found
	// LimitReached means that the unit built in none of SearchLimit commits.
	LimitReached
	// CloneEnds means that a shallow or partial clone lacks the commits to search.
	CloneEnds
)

// restoreLastBuilds gives each newly found repaired unit of the base the output of its last build. It
// reports whether that changed the base.
func (r *Revisions) restoreLastBuilds(units *target.Comparison) (bool, error) {
	repaired := lists.Filter(units.Base, r.isNewRepair)
	previousCount := len(r.repairs)
	for i, base := range r.Base.Graphs { // one for each repository, in the same order as those of the head
		inGraph := lists.Filter(repaired, func(u *target.Unit) bool { return u.Graph() == base })
		hasHistory := base.GitDir != ""
		if len(inGraph) == 0 || !hasHistory {
			continue
		}
		if err := r.searchLastBuilds(r.Head.Graphs[i], base, inGraph); err != nil {
			return false, err
		}
	}
	return slices.ContainsFunc(r.repairs[previousCount:], func(repair Repair) bool { return repair.Search == Found }), nil
}

// isNewRepair reports whether a unit fails in the base and not in the head, and an earlier round of the
// comparison has not handled it yet.
func (r *Revisions) isNewRepair(u *target.Unit) bool {
	inHead := u.OtherSide
	switch {
	case u.Undelivered, u.NotApplied:
		return false // it is in git, but reaches no cluster
	case !u.Changed(), !u.FailsToBuild() && !r.onlyCorrectsTypos(u):
		return false
	case inHead != nil && inHead.FailsToBuild():
		return false // nothing is applied after the change either
	}
	return !slices.ContainsFunc(r.repairs, func(repair Repair) bool { return repair.Unit.SameAs(u.Unit) })
}

// searchLastBuilds walks back through the commits, gives each unit of base the output of its last build,
// and records the result as a Repair.
func (r *Revisions) searchLastBuilds(head, base *render.Graph, units []*target.Unit) error {
	history, err := openBuildHistory(base, r.ref)
	if err != nil {
		return err
	}
	const fromNewestCommit = 0
	builds, err := history.restore(base, lists.Map(units, func(u *target.Unit) *render.Unit { return u.Unit }), fromNewestCommit)
	if err != nil {
		return err
	}

	for i, build := range builds {
		r.repairs = append(r.repairs, Repair{Unit: units[i], Search: build.search, Commit: build.commit})
		r.addUnappliedEdits(head, build.graph, lists.SortedUnique(build.inputs))
	}
	return nil
}

// addUnappliedEdits adds the files edited since the last build to the change, because the repair applies them.
// inputs are the sorted names of the files that this build read, and are empty if none was found.
func (r *Revisions) addUnappliedEdits(head, earlier *render.Graph, inputs []string) {
	if len(inputs) == 0 {
		return
	}
	for _, name := range revision.Diff(earlier.Tree, head.Tree) {
		if _, read := slices.BinarySearch(inputs, name); read {
			r.Files[head.Display(name)] = ChangedFile{name: name, head: head, base: earlier}
		}
	}
}

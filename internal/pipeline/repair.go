package pipeline

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/target"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/revision"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// A revision that does not build was never applied. This file finds what was: the last commit
// before the base at which such a unit built.

// SearchLimit is how many first-parent commits before the base are searched.
const SearchLimit = 50

// Repair is a unit that does not build in the base, and that the change repairs or removes.
type Repair struct {
	// Unit is that of the base, as it was compared before the search.
	Unit   *target.Unit
	Search Search
	// Commit is the one at which the unit last built. It is empty unless Search is Found.
	Commit string
}

// Search says how the search for the last build ended.
type Search int

// The ends of a search.
const (
	// NeverBuilt means that the search reached a commit without the unit, or the first one.
	NeverBuilt Search = iota
	// Found means that the objects of the unit in the base are those of an earlier commit.
	Found
	// LimitReached means that the unit built in none of SearchLimit commits.
	LimitReached
	// CloneEnds means that a shallow or partial clone lacks the commits to search.
	CloneEnds
)

// restoreUnbuilt searches the history for the repaired units that it has not seen yet. It reports
// whether the base has changed.
func (r *Revisions) restoreUnbuilt(units *target.Comparison) (bool, error) {
	repaired := lists.Filter(units.Base, r.isNewRepair)
	known := len(r.repairs)
	for i, base := range r.Base.Graphs {
		own := lists.Filter(repaired, func(u *target.Unit) bool { return render.GraphOf(u.Unit) == base })
		if len(own) == 0 || base.GitDir == "" {
			continue
		}
		if err := r.search(r.Head.Graphs[i], base, own); err != nil {
			return false, err
		}
	}
	return slices.ContainsFunc(r.repairs[known:], func(repair Repair) bool { return repair.Search == Found }), nil
}

func (r *Revisions) isNewRepair(u *target.Unit) bool {
	switch {
	case u.Dormant, u.Idle, !u.Changed():
		return false
	case !render.FailsToBuild(u.Unit):
		return false
	case u.Peer != nil && render.FailsToBuild(u.Peer.Unit):
		return false // nothing is applied after the change either
	}
	return !slices.ContainsFunc(r.repairs, func(repair Repair) bool { return render.SameUnit(repair.Unit.Unit, u.Unit) })
}

// search finds the last build of each unit, and records a repair for it.
func (r *Revisions) search(head, base *render.Graph, units []*target.Unit) error {
	h, err := openHistory(base, r.ref)
	if err != nil {
		return err
	}
	builds, err := h.restore(base, lists.Map(units, func(u *target.Unit) *render.Unit { return u.Unit }), 0)
	if err != nil {
		return err
	}

	for i, build := range builds {
		r.repairs = append(r.repairs, Repair{Unit: units[i], Search: build.search, Commit: build.commit})
		r.addUnapplied(head, build.graph, lists.Set(build.inputs))
	}
	return nil
}

// addUnapplied counts the edits since the last build among those of the change, which applies them.
func (r *Revisions) addUnapplied(head, earlier *render.Graph, inputs []string) {
	if len(inputs) == 0 {
		return
	}
	for _, name := range revision.Diff(earlier.Tree, head.Tree) {
		if _, read := slices.BinarySearch(inputs, name); read {
			r.Files[head.Display(name)] = ChangedFile{name, head, earlier}
		}
	}
}

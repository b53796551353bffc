package target

import (
	"maps"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
)

// This file finds manifests that stay in the repository but stop or start being delivered. A unit's
// Definition is its Flux or Argo CD object; a plain folder has none.

// topmostDefinition returns the highest unit with a definition above u, or else u.
func (u *Unit) topmostDefinition() *Unit {
	for u.ParentUnit != nil && u.ParentUnit.Definition != nil {
		u = u.ParentUnit
	}
	return u
}

// sideIndex indexes what the base or the head reads and delivers.
type sideIndex struct {
	// readers maps a file that is a unit only on the other side to the units that deliver it on this side.
	readers map[string][]*Unit
	// withoutDefinition has the plain folders and files by path.
	withoutDefinition map[string]*Unit
	// unitCount counts the units of each ID, and nestedCount those that another definition delivers.
	unitCount, nestedCount map[render.ID]int
	// topLevel has the definitions that no other definition delivers.
	topLevel map[definedIn]bool
}

// definedIn tells definitions of one name apart by the file or folder that contains them.
type definedIn struct {
	render.ID
	file string
}

func newSideIndex(units []*Unit) sideIndex {
	s := sideIndex{
		readers:           map[string][]*Unit{},
		withoutDefinition: map[string]*Unit{},
		unitCount:         make(map[render.ID]int, len(units)),
		nestedCount:       map[render.ID]int{},
		topLevel:          map[definedIn]bool{},
	}
	for _, u := range units {
		s.unitCount[u.ID]++
		if u.topmostDefinition() != u {
			s.nestedCount[u.ID]++
		} else if u.ParentUnit != nil {
			s.topLevel[definedIn{u.ID, u.ParentUnit.File}] = true
		}
		if u.Definition == nil {
			s.withoutDefinition[u.File] = u
		}
	}
	return s
}

// findReaders records in s.readers which units deliver the files that only the other side treats as
// units.
func (s sideIndex) findReaders(units []*Unit, other sideIndex) {
	if !slices.ContainsFunc(slices.Collect(maps.Keys(other.withoutDefinition)), func(name string) bool { return s.withoutDefinition[name] == nil }) {
		return
	}
	for _, u := range units {
		for _, name := range u.Delivers() {
			if other.withoutDefinition[name] != nil && s.withoutDefinition[name] == nil && !u.NotApplied {
				s.readers[name] = append(s.readers[name], u)
			}
		}
	}
}

// markUndelivered marks the units whose files are delivered only on the other side. Otherwise a folder
// that is taken out of `resources` would look like a unit of its own with the same objects, and its
// pruning would go unnoticed.
func (c *Comparison) markUndelivered() {
	head, base := newSideIndex(c.Head), newSideIndex(c.Base)
	head.findReaders(c.Head, base)
	base.findReaders(c.Base, head)
	isDeliveredOnOtherSide := func(u *Unit, this, other sideIndex) bool {
		return slices.ContainsFunc(other.readers[u.File], func(reader *Unit) bool {
			if u.HidesDefinition(reader.Unit) {
				return false // the reader is missing on this side only because its folder does not build
			}
			// Adding or deleting a plain kustomization only regroups the files.
			return reader.Definition != nil || this.unitCount[reader.ID] > 0
		})
	}
	for _, u := range c.Head {
		if u.Definition == nil {
			u.Undelivered = isDeliveredOnOtherSide(u, head, base)
		} else if u.ParentUnit != nil {
			u.Undelivered = u.ParentUnit.Undelivered || lostItsParent(u, head, base)
		}
	}
	for _, u := range c.Base {
		if u.Definition == nil {
			u.Undelivered = isDeliveredOnOtherSide(u, base, head)
		} else if u.ParentUnit != nil {
			u.Undelivered = u.ParentUnit.Undelivered && head.unitCount[u.ID] == 0
		}
	}
}

// lostItsParent reports whether a top-level definition of the head was delivered by another unit in the
// base. If it was top-level there too, the nested one was another cluster's unit of the same name.
func lostItsParent(u *Unit, head, base sideIndex) bool {
	if u.topmostDefinition() != u || base.topLevel[definedIn{u.ID, u.ParentUnit.File}] {
		return false
	}
	return head.nestedCount[u.ID] < base.nestedCount[u.ID]
}

// markUnpairedUndelivered marks the definitions in a folder that the change starts to deliver, if the
// head has their names only in other targets. Nothing delivered them, so nothing is removed.
func (c *Comparison) markUnpairedUndelivered() {
	for _, u := range c.Base {
		if u.OtherSide == nil && u.ParentUnit != nil && u.ParentUnit.Undelivered {
			u.Undelivered = true
		}
	}
}

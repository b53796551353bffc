package target

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
)

// markUndelivered marks the manifests that are in both revisions, but are applied in only one.
//
// Suppose that a change takes "pools" out of the resources of app/kustomization.yaml. Nothing refers to
// app/pools any more, so the head discovers it as a plain unit: a folder without a Flux or Argo CD
// definition. It has the same objects as before, so their pruning would go unnoticed. It is therefore marked
// as Undelivered. The same holds in the base for a folder that the change adds to the resources.
func (c *Comparison) markUndelivered() {
	head, base := newSideIndex(c.Head), newSideIndex(c.Base)

	appliedInBase := appliersOf(head.plainFilesNotIn(base), c.Base)
	for _, u := range c.Head {
		if u.Definition == nil {
			u.Undelivered = head.lacksDelivery(u, appliedInBase[u.File])
		} else if u.ParentUnit != nil {
			u.Undelivered = u.ParentUnit.Undelivered || lostItsParent(u, head, base)
		}
	}

	appliedInHead := appliersOf(base.plainFilesNotIn(head), c.Head)
	for _, u := range c.Base {
		if u.Definition == nil {
			u.Undelivered = base.lacksDelivery(u, appliedInHead[u.File])
		} else if u.ParentUnit != nil {
			// A definition that the head has too may have been applied by hand, and is now adopted.
			u.Undelivered = u.ParentUnit.Undelivered && head.unitCount[u.ID] == 0
		}
	}
}

// sideIndex indexes the units of the base or of the head.
type sideIndex struct {
	// plainFiles has the manifest, kustomization.yaml or Chart.yaml of each plain unit.
	plainFiles map[string]bool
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
		plainFiles:  map[string]bool{},
		unitCount:   make(map[render.ID]int, len(units)),
		nestedCount: map[render.ID]int{},
		topLevel:    map[definedIn]bool{},
	}
	for _, u := range units {
		s.unitCount[u.ID]++
		if u.topmostDefinition() != u {
			s.nestedCount[u.ID]++
		} else if u.ParentUnit != nil {
			s.topLevel[definedIn{u.ID, u.ParentUnit.File}] = true
		}
		if u.Definition == nil {
			s.plainFiles[u.File] = true
		}
	}
	return s
}

func (s sideIndex) plainFilesNotIn(other sideIndex) map[string]bool {
	files := map[string]bool{}
	for name := range s.plainFiles {
		if !other.plainFiles[name] {
			files[name] = true
		}
	}
	return files
}

// appliersOf maps each of the files to the units that apply it.
func appliersOf(files map[string]bool, units []*Unit) map[string][]*Unit {
	if len(files) == 0 {
		return nil
	}
	appliers := map[string][]*Unit{}
	for _, u := range units {
		for _, name := range u.Delivers() {
			if files[name] && !u.NotApplied {
				appliers[name] = append(appliers[name], u)
			}
		}
	}
	return appliers
}

// lacksDelivery reports whether a plain unit of s is really left out by one of the units that apply it in
// the other revision.
func (s sideIndex) lacksDelivery(plain *Unit, appliers []*Unit) bool {
	return slices.ContainsFunc(appliers, func(applier *Unit) bool {
		if plain.HidesDefinition(applier.Unit) {
			return false // the applier is missing from s only because its folder does not build
		}
		// Adding or deleting a plain kustomization only regroups the files.
		return applier.Definition != nil || s.unitCount[applier.ID] > 0
	})
}

// lostItsParent reports whether a Flux or Argo CD object has moved out of the folder that its parent applies,
// as from units/ to attic/. If the base had it in the same place, the nested one that is gone was another
// cluster's object of the same name.
func lostItsParent(u *Unit, head, base sideIndex) bool {
	if u.topmostDefinition() != u || base.topLevel[definedIn{u.ID, u.ParentUnit.File}] {
		return false
	}
	return head.nestedCount[u.ID] < base.nestedCount[u.ID]
}

// topmostDefinition returns the highest unit with a definition above u, or else u.
func (u *Unit) topmostDefinition() *Unit {
	for u.ParentUnit != nil && u.ParentUnit.Definition != nil {
		u = u.ParentUnit
	}
	return u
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

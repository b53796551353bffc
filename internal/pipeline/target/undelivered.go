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
	c.markNoLongerDelivered(head, base)
	c.markNotYetDelivered(head, base)
}

// markNoLongerDelivered marks the units of the head that the change stops applying.
func (c *Comparison) markNoLongerDelivered(head, base sideIndex) {
	appliersInBase := appliersOf(head.plainFilesNotIn(base), c.Base)
	for _, u := range c.Head {
		if u.Definition == nil {
			u.Undelivered = isLeftOut(u, head, appliersInBase[u.File])
		} else if u.ParentUnit != nil {
			u.Undelivered = u.ParentUnit.Undelivered || lostItsParent(u, head, base)
		}
	}
}

// markNotYetDelivered marks the units of the base that the change starts to apply.
func (c *Comparison) markNotYetDelivered(head, base sideIndex) {
	appliersInHead := appliersOf(base.plainFilesNotIn(head), c.Head)
	for _, u := range c.Base {
		if u.Definition == nil {
			u.Undelivered = isLeftOut(u, base, appliersInHead[u.File])
		} else if u.ParentUnit != nil {
			// Someone may have applied a HelmRelease in such a folder with kubectl. If the head still has
			// that release, it stays unmarked, so that its pools are compared and not taken for new ones.
			isGoneInHead := head.unitCount[u.ID] == 0
			u.Undelivered = u.ParentUnit.Undelivered && isGoneInHead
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
		plainFiles:  make(map[string]bool, len(units)/2),
		unitCount:   make(map[render.ID]int, len(units)),
		nestedCount: map[render.ID]int{},
		topLevel:    make(map[definedIn]bool, len(units)/2),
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
		if u.NotApplied {
			continue // these are stray manifests, which the kustomization around them does not list
		}
		for _, name := range u.Delivers() {
			if files[name] {
				appliers[name] = append(appliers[name], u)
			}
		}
	}
	return appliers
}

// isLeftOut reports whether a plain unit is unapplied in its own revision. appliersOnOtherSide are the
// units that apply its file in the other revision.
func isLeftOut(plain *Unit, ownSide sideIndex, appliersOnOtherSide []*Unit) bool {
	return slices.ContainsFunc(appliersOnOtherSide, func(applier *Unit) bool {
		if plain.HidesDefinition(applier.Unit) {
			return false // plain holds the applier's own manifest and fails to build, so the applier only seems gone
		}
		// A kustomization.yaml that is merely added or deleted only regroups the files.
		isFluxOrArgo := applier.Definition != nil
		existsOnBothSides := ownSide.unitCount[applier.ID] > 0
		return isFluxOrArgo || existsOnBothSides
	})
}

// lostItsParent reports whether a Flux or Argo CD object of the head has moved out of the folder that its
// parent applies, as from units/ to attic/. It is then at the top level in a new place, and one object
// fewer of its name is nested. The count alone could be due to a namesake in another cluster.
func lostItsParent(u *Unit, head, base sideIndex) bool {
	isTopLevel := u.topmostDefinition() == u
	isInNewPlace := !base.topLevel[definedIn{u.ID, u.ParentUnit.File}]
	return isTopLevel && isInNewPlace && head.nestedCount[u.ID] < base.nestedCount[u.ID]
}

// topmostDefinition returns the highest unit with a definition above u, or else u.
func (u *Unit) topmostDefinition() *Unit {
	for u.ParentUnit != nil && u.ParentUnit.Definition != nil {
		u = u.ParentUnit
	}
	return u
}

// markUnpairedUndelivered completes markNotYetDelivered, once the units of both revisions are paired. That
// function goes by name, but the head's unit of that name may turn out to be for another cluster.
func (c *Comparison) markUnpairedUndelivered() {
	for _, u := range c.Base {
		isGoneInHead := u.OtherSide == nil
		if isGoneInHead && u.ParentUnit != nil && u.ParentUnit.Undelivered {
			u.Undelivered = true
		}
	}
}

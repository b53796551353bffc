package target

import (
	"cmp"
	"path"
	"slices"
	"sync"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// IsSameDefinition reports whether a unit of the base and one of the head are one Flux or Argo CD object to the
// cluster. Units in different targets are not paired, so one that moves to another folder can look like a removed and
// a new one. But its name proves nothing:
//
//	hubs/staging/clusters.yaml   ApplicationSet clusters   loses the Application east, and so deletes it
//	hubs/prod/clusters.yaml      ApplicationSet clusters   gains an Application east, in another Argo CD
//	archive/clusters.yaml        ApplicationSet clusters   is a saved copy that still has east
func IsSameDefinition(base, head *Unit) bool {
	switch {
	case base.OtherSide != nil:
		return base.OtherSide == head
	case base.ID != head.ID:
		return false
	case base.isNested():
		return head.isNested() && IsSameDefinition(base.ParentUnit, head.ParentUnit)
	}
	return base.successors != nil && slices.Contains(base.successors(), head)
}

// isNested reports whether another Flux or Argo CD object delivers or generates the unit's definition.
func (u *Unit) isNested() bool { return u.topmostDefinition() != u }

// findSuccessors links each definition of the base that somebody applies by hand to the units that it may have become.
// Only an unpaired one needs its successors, so they are computed on demand.
func (c *Comparison) findSuccessors() {
	namesIn := func(units []*Unit) folderNames { return namesByFolder(allIdentifyingObjects(DeliveredUnits(units))) }
	revisions := sync.OnceValue(func() []folderNames { return []folderNames{namesIn(c.Base), namesIn(c.Head)} })
	for _, base := range c.Base {
		if base.Definition == nil || base.isNested() {
			continue
		}
		base.successors = sync.OnceValue(func() []*Unit {
			namesakes := lists.Filter(c.Head, func(head *Unit) bool {
				areSeparate := func(names folderNames) bool { return names.areSeparate(base.Target.Folder, head.Target.Folder) }
				return head.ID == base.ID && !slices.ContainsFunc(revisions(), areSeparate)
			})
			if isDividedAmong(base, namesakes) {
				return nil
			}
			return namesakes
		})
	}
}

// findReplacements marks the definitions that may only look new, because a saved copy has taken their place:
//
//	hub/flux.yaml       FluxInstance flux   synced clusters/blue, and syncs clusters/green after the change
//	archive/flux.yaml   FluxInstance flux   syncs clusters/blue, so that cluster seems to be unchanged
func (c *Comparison) findReplacements() {
	isAppliedByHand := func(u *Unit) bool { return u.Root() == u && u.ParentUnit != nil && !u.Undelivered }
	namesakes := map[render.ID][]*Unit{}
	for _, head := range lists.Filter(c.Head, isAppliedByHand) {
		namesakes[head.ID] = append(namesakes[head.ID], head)
	}
	for _, head := range c.Head {
		head.MayReplaceCopy = leavesPathOfCopy(head)
	}
	for _, base := range lists.Filter(c.Base, isAppliedByHand) {
		isInSameFile := func(head *Unit) bool {
			return head != nil && head.ParentUnit != nil && head.ParentUnit.ID == base.ParentUnit.ID
		}
		isCopy := func(head *Unit) bool { return manifest.Equal(head.Definition.Object, base.Definition.Object) }
		if isInSameFile(base.OtherSide) || !slices.ContainsFunc(namesakes[base.ID], isCopy) {
			continue
		}
		for _, head := range namesakes[base.ID] {
			if head.OtherSide == nil && isInSameFile(head) && head.Destination == base.Destination && !isCopy(head) {
				head.MayReplaceCopy = true
			}
		}
	}
}

// leavesPathOfCopy reports whether a FluxInstance that applies itself gets another path. A copy that keeps the old
// path seems to apply it, along with all that the old path has.
func leavesPathOfCopy(head *Unit) bool {
	root := head.Root()
	if head.Kind != manifest.FluxInstance.Kind || root == nil || root == head || root.ID != head.ID || root.OtherSide == nil {
		return false
	}
	pathOf := func(u *Unit) string { return path.Join("/", u.Definition.Find("spec", "sync", "path").Text()) }
	return pathOf(head) != pathOf(cmp.Or(head.OtherSide, root)) && pathOf(head) != pathOf(root)
}

// folderNames has the names of some objects of one revision, by the folder of their target.
type folderNames map[string]map[model.Reference]bool

func namesByFolder(objects []DeliveredObject) folderNames {
	names := folderNames{}
	for _, o := range objects {
		folder := o.Unit.Target.Folder
		if names[folder] == nil {
			names[folder] = map[model.Reference]bool{}
		}
		names[folder][o.Reference()] = true
	}
	return names
}

// areSeparate reports whether two folders define the same name, and so cannot be one management cluster.
func (names folderNames) areSeparate(a, b string) bool {
	for name := range names[a] {
		if a != b && names[b][name] {
			return true
		}
	}
	return false
}

// isDividedAmong reports whether several units of the head each take over a part of what a unit of the base
// delivered, as when one hub becomes two. The input does not show which of them runs in the old cluster.
func isDividedAmong(base *Unit, namesakes []*Unit) bool {
	holders := map[model.Reference][]*Unit{}
	for _, head := range namesakes {
		for _, name := range lists.Distinct(namesAtAndBelow(head)) {
			holders[name] = append(holders[name], head)
		}
	}
	soleHolders := lists.FlatMap(namesAtAndBelow(base), func(name model.Reference) []*Unit {
		if len(holders[name]) > 1 {
			return nil
		}
		return holders[name]
	})
	return len(lists.Distinct(soleHolders)) > 1
}

// namesAtAndBelow lists the objects of a unit and of all units that it defines.
func namesAtAndBelow(u *Unit) []model.Reference {
	own := lists.Map(u.Objects, func(o *render.Object) model.Reference { return o.Reference() })
	return append(own, lists.FlatMap(u.Children, namesAtAndBelow)...)
}

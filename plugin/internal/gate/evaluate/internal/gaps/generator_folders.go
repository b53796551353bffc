package gaps

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/apply"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/target"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// An ApplicationSet with the path sites/{{name}} has a gap, because only Argo CD knows its clusters. But the
// folders that it may apply can be built, and this file compares their objects:
//
//	sites/hub/pool.yaml     a NodePool                       an edit needs an approval
//	sites/hub/kubelet.yaml  the ConfigMap of that NodePool   an edit needs an approval
//	sites/hub/alerts.yaml   another ConfigMap                an edit passes

// changesOnlyUnusedObjects reports whether the ApplicationSet of a gap changes nothing but ConfigMaps and
// Secrets that no pool needs, and Namespaces, which risks.go judges.
//
// It judges the whole set, because the first gap that fails decides the digest of the set's approval. If only
// some gaps passed, stored approvals would stop matching.
func (f *finder) changesOnlyUnusedObjects(g Gap) bool {
	if !g.Changed || !g.Unit.InBothRevisions() {
		return false
	}
	head, base := g.Unit, g.Unit.OtherSide
	if g.InBase {
		head, base = base, head
	}
	return f.hasOnlyUnusedEdits.Get(head, func() bool { return f.itemsShowWholeChange(base, head) && f.changedItemsAreUnused(base, head) })
}

// itemsShowWholeChange reports whether a set can affect machines only through the items of its gaps.
func (f *finder) itemsShowWholeChange(base, head *target.Unit) bool {
	editsUnreadFiles := head.OwnedDigest() != base.OwnedDigest()
	switch {
	case base.FromCluster, editsUnreadFiles:
		return false
	case len(apply.TransitionGaps(head)) > 0: // For example, pruning is switched on.
		return false
	case anyMayRoll(f.classEdits): // Its unchanged Clusters may roll.
		return false
	}
	return !f.otherGapMayReachMachines(head, base) && !f.otherGapMayReachMachines(base, head)
}

func (f *finder) changedItemsAreUnused(base, head *target.Unit) bool {
	before, after := gapItems(base), gapItems(head)
	added := slices.DeleteFunc(itemsOnlyIn(after, before), func(item render.GapItem) bool { return item.IsSafeToAdd })
	changed := append(itemsOnlyIn(before, after), added...)
	if slices.ContainsFunc(changed, func(item render.GapItem) bool { return !isOrdinaryConfiguration(item) }) {
		return false
	}
	users := f.findObjectUsers()
	for _, item := range changed {
		if f.mayContainDependency(head, []kinds.Link{item.Object.Link()}) || !manifest.IsNamespace(item.Object.GroupKind()) && users.mayNeed(item.Object) {
			return false
		}
	}
	folders := lists.Distinct(lists.Map(changed, func(item render.GapItem) string { return item.Folder }))
	return !slices.ContainsFunc(after, func(item render.GapItem) bool {
		return slices.Contains(folders, item.Folder) && f.definesUnexaminedUnit(item)
	})
}

// otherGapMayReachMachines reports whether a changed gap without items, such as that of an add-on's chart, may have
// machines or an object that they need.
func (f *finder) otherGapMayReachMachines(set, otherRevision *target.Unit) bool {
	return slices.ContainsFunc(set.Gaps, func(gap render.Gap) bool {
		if len(gap.Items) > 0 || otherRevision.HasEqualGap(gap) {
			return false
		}
		return gap.Extent != render.OnlyListed || f.mayContainDependency(set, gap.Listed)
	})
}

// folderLosesItems reports whether a gap of the head lacks items that the equal gap of the base has. A gap's digest
// omits the names of folders, so that copying one for a new cluster passes. But if a pool moves from sites/east to
// sites/west, or leaves one of two equal folders, Argo CD prunes it.
func folderLosesItems(base *target.Unit, gap render.Gap) bool {
	if base == nil || len(gap.Items) == 0 || gap.Extent == render.OnlyListed {
		return false
	}
	return slices.ContainsFunc(base.Gaps, func(old render.Gap) bool { return old.Equal(gap) && len(itemsOnlyIn(old.Items, gap.Items)) > 0 })
}

func gapItems(u *target.Unit) []render.GapItem {
	return lists.FlatMap(u.Gaps, func(gap render.Gap) []render.GapItem { return gap.Items })
}

func itemsOnlyIn(items, others []render.GapItem) []render.GapItem {
	isInOthers := make(map[string]bool, len(others))
	for _, other := range others {
		isInOthers[other.Digest] = true
	}
	return lists.Filter(items, func(item render.GapItem) bool { return !isInOthers[item.Digest] })
}

// isOrdinaryConfiguration reports whether an item can affect machines only if something refers to it.
func isOrdinaryConfiguration(item render.GapItem) bool {
	switch o := item.Object; {
	case o == nil, kinds.MachineRelated(o.Object), kinds.IsNodeConfig(o.Object), render.IsClusterSecret(o.Object):
		return false
	default:
		return manifest.IsNamespace(o.GroupKind()) || manifest.ContentOf(o.GroupKind()) == manifest.ConfigMapsAndSecrets
	}
}

// definesUnexaminedUnit reports whether an item is an Application or the like whose pools were not looked for.
// A generator's folder is normally also rendered by itself, but not if it is in another repository.
func (f *finder) definesUnexaminedUnit(item render.GapItem) bool {
	o := item.Object
	if o == nil || !manifest.IsUnit(o.Object) {
		return false
	}
	spec := manifest.Canonical(o.Find("spec"))
	return !slices.ContainsFunc(f.change.Units.Head, func(u *target.Unit) bool {
		return u.IsControllerManaged() && u.Kind == o.Kind && u.Name == o.Name && manifest.Canonical(u.Definition.Find("spec")) == spec
	})
}

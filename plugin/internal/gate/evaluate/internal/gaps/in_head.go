package gaps

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/inventory"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/target"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// addHeadGap records something that could not be rendered in the new revision of u, such as the remote chart
// of a HelmRelease. It can fail the gate for four reasons:
//
//   - The change edits it, as with a new chart version.
//   - It is unchanged, but its unknown objects may be deleted.
//   - It is unchanged, but pools may lose their Namespace or get another ConfigMap (risks.go).
//   - It is unchanged, but may contain Clusters of a ClusterClass that the change edits.
func (f *finder) addHeadGap(u *target.Unit, gap render.Gap) {
	if gap.NeedsKnownEdit && f.mayEqualStored(u) {
		return
	}
	hasRisks := f.renderedRisks(u).exist() // A Namespace can leave one of two equal folders, and no gap changes.
	g := Gap{Gap: gap, Unit: u, Changed: hasRisks || f.gapChanged(u, gap), ApprovalDigest: ApprovalDigest(u, gap)}
	if gap.LeavesOutputUsable() && !hasRisks {
		if !g.Changed || !f.hidesMachineChange(u, gap) {
			return // The output shows all that the change does to machines.
		}
	}

	if f.isFatal(g) {
		f.recordError(f.errorFor(u, gap))
	}
	whyItMatters := ""
	if !u.DeletionRisk.IsZero() {
		g.Changed = true
		whyItMatters = "; its objects may be deleted: " + u.DeletionRisk.String()
	}

	if others := f.renderedRisks(u).digestsOfOtherUnits; len(others) > 0 {
		g.ApprovalDigest = manifest.Hash(append(lists.SortedUnique(others), g.ApprovalDigest)...)
	}
	g.ClassEdits = f.classEditsReaching(u)
	g.ApprovalDigest = digestWithClassEdits(g.ApprovalDigest, g.ClassEdits)
	if len(g.ClassEdits) > 0 && !g.Changed {
		whyItMatters = "; its output may contain Clusters that use a ClusterClass which this change edits"
	}
	f.add(f.withRemovedSourceNamed(g), func(gap render.Gap) string { return pipeline.DescribeGap(u.Unit, gap) + whyItMatters })
}

func (f *finder) classEditsReaching(u *target.Unit) []ClassEdit {
	return lists.Filter(f.classEdits, func(edit ClassEdit) bool { return edit.Target.MayBeSame(u.Target) })
}

// digestWithClassEdits adds the edits of ClusterClasses to a digest, so that another edit needs another approval.
func digestWithClassEdits(digest string, edits []ClassEdit) string {
	if len(edits) == 0 {
		return digest
	}
	return manifest.Hash(append(classDigests(edits), digest)...)
}

func (f *finder) gapChanged(u *target.Unit, gap render.Gap) bool {
	if f.change.IsAlreadyApplied != nil && f.change.IsAlreadyApplied(u.Unit) {
		return false
	}
	if f.isAppliedWrapper(u) {
		return false
	}
	if folderLosesItems(u.BaseVersion(), gap) {
		return true
	}
	return !u.BaseVersion().HasEqualGap(gap) && !isUnchangedBrokenFolder(u, gap)
}

// mayEqualStored reports whether the base is a cluster or a dump that does not show an edit of a unit's definition.
func (f *finder) mayEqualStored(u *target.Unit) bool {
	if !f.change.Live && !f.change.BaseIsPlain() {
		return false
	}
	base := f.change.Scopes[0].Base // Such a base is a single management cluster.
	if base == nil || u.Definition == nil || slices.ContainsFunc(u.Definition.Placeholders, render.LacksValue) {
		return true
	}
	stored, wasRead := base.Get(u.Definition.GroupKind(), u.Definition.Namespace, u.Definition.Name)
	return !wasRead || !manifest.EditsStoredSpec(stored, u.Definition.Object)
}

// isAppliedWrapper reports whether the unit is a ManifestWork or the like that a cluster or dump already has.
func (f *finder) isAppliedWrapper(u *target.Unit) bool {
	if u.Definition == nil || !f.change.Live && !f.change.BaseIsPlain() {
		return false
	}
	stored := f.change.Scopes[0].Base // Such a base is a single management cluster.
	return stored != nil && inventory.IsAppliedWrapper(u.Definition.Object, stored)
}

// isUnchangedBrokenFolder reports whether a build error only seems new. In the base, the folder lay unused
// inside another unit, and was never built. The change removes that unit, so the folder is now built alone.
func isUnchangedBrokenFolder(u *target.Unit, gap render.Gap) bool {
	if u.IsControllerManaged() || u.Changed() {
		return false
	}
	wasUnused := u.BaseVersion().NotApplied
	return wasUnused && gap.Cause.FailsForReal()
}

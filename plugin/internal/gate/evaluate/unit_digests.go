package evaluate

import (
	"maps"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/target"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/approval"
)

// unitDigests returns the digests under which units (charts, Kustomizations and the like) are approved.
// It caches them for the folder of each management cluster.
type unitDigests struct {
	change   *pipeline.Change
	byFolder manifest.Memo[string, map[string]approvableUnit]
}

// approvableUnit is a unit of the head, or one that a sync removes from the cluster.
type approvableUnit struct {
	// unit is nil if it is removed.
	unit   *target.Unit
	digest string
}

// find returns the unit with a key, as the management cluster of a folder sees it.
func (d *unitDigests) find(folder, key string) approvableUnit {
	return d.byFolder.Get(folder, func() map[string]approvableUnit { return findApprovable(d.change, folder) })[key]
}

func (d *unitDigests) digestOf(folder, key string) string { return d.find(folder, key).digest }

// supplements returns the further inputs of a unit, such as files that it may read, which an approval
// lists besides the unit's main digest.
func (d *unitDigests) supplements(folder, key string) []approval.Supplement {
	u := d.find(folder, key).unit
	replacements := d.possibleReplacements(key)
	if u == nil {
		return replacements
	}

	inHead := u.Supplements()
	inBase := map[string]string{}
	if u.OtherSide != nil {
		inBase = u.OtherSide.Supplements()
	}
	var out []approval.Supplement
	for _, name := range lists.SortedUnique(slices.AppendSeq(slices.Collect(maps.Keys(inHead)), maps.Keys(inBase))) {
		out = append(out, approval.Supplement{Name: name, Digest: inHead[name], Changed: d.change.ComparesRevisions() && inHead[name] != inBase[name]})
	}
	// Its owned files are those that it names or has in its folder, but that rendering did not read.
	mayReadOtherFiles := u.OtherSide != nil && u.OwnedDigest()+u.OtherSide.OwnedDigest() != ""
	if mayReadOtherFiles {
		changed := d.change.ComparesRevisions() && u.OwnedDigest() != u.OtherSide.OwnedDigest()
		if u.OtherSide.LeavesOutEdits() && !u.LeavesOutEdits() {
			changed = false // earlier versions of this program did not build the base, and took a root for new
		}
		out = append(out, approval.Supplement{Name: "the other files that it may read", Digest: u.OwnedDigest(), LegacyDigest: u.FormerOwnedDigest(), Changed: changed})
	}
	return slices.Concat(out, d.changedValuesFiles(u), replacements)
}

// possibleReplacements ties the approval of a removed template or values file to the new files that are not
// evaluated either, since it may have been moved and edited.
func (d *unitDigests) possibleReplacements(key string) []approval.Supplement {
	if !d.change.ComparesRevisions() {
		return nil
	}
	if !slices.ContainsFunc(d.change.Units.Base, func(u *target.Unit) bool { return u.Key() == key && d.losesFile(u) }) {
		return nil
	}
	var digests []string
	for _, u := range d.change.Units.Head {
		for _, gap := range u.Gaps {
			file, changed := d.change.Files[gap.File]
			isNew := changed && !file.InBase()
			unevaluated := u.Definition == nil && gap.Cause == render.MattersIfChanged
			if unevaluated && isNew {
				digests = append(digests, gap.Digests.Inputs)
			}
		}
	}
	return []approval.Supplement{{Name: "the new files that may replace it", Digest: manifest.Hash(lists.SortedUnique(digests)...), Changed: true, OnlyIfRecorded: true}}
}

// losesFile reports whether a chart or folder without a definition loses a file whose effect was not evaluated.
func (d *unitDigests) losesFile(old *target.Unit) bool {
	if old.Definition != nil {
		return false
	}
	for _, gap := range old.Gaps {
		file, changed := d.change.Files[d.change.WithoutRevision(gap.File)]
		removed := changed && !file.InHead()
		if gap.Cause == render.MattersIfChanged && removed {
			return true
		}
	}
	return false
}

// changedValuesFiles returns the edited and removed files with which a script may install a chart. The
// digest of an approval covers only the first of them.
func (d *unitDigests) changedValuesFiles(u *target.Unit) []approval.Supplement {
	if u.OtherSide == nil || !d.change.ComparesRevisions() {
		return nil
	}
	var out []approval.Supplement
	for _, gap := range u.OtherSide.Gaps {
		if gap.Kind != render.UnusedValues || hasGap(u, gap) {
			continue
		}
		name := d.change.WithoutRevision(gap.File)
		digest := valuesDigest(u, name)
		// A symbolic link is not among the changed files, but its values change when its target is edited.
		if _, changed := d.change.Files[name]; changed || digest != removedValues {
			out = append(out, approval.Supplement{Name: "the values file " + name, Digest: digest, Changed: true, VisiblePartInDigest: true})
		}
	}
	return out
}

// removedValues stands in for the digest of a file that no longer has values of the chart.
const removedValues = "removed"

func valuesDigest(u *target.Unit, file string) string {
	for _, gap := range u.Gaps {
		if gap.Kind == render.UnusedValues && gap.File == file {
			return gap.Digests.Inputs
		}
	}
	return removedValues
}

// findApprovable indexes units by key. Among units with the same key, it prefers that of the given
// folder.
func findApprovable(change *pipeline.Change, folder string) map[string]approvableUnit {
	out := map[string]approvableUnit{}
	for _, u := range change.Units.Head {
		if out[u.Key()].digest == "" || u.Environment == folder {
			out[u.Key()] = approvableUnit{u, u.ApprovalDigest}
		}
	}
	for _, u := range change.Units.Base {
		removedBySync := change.Live && u.OtherSide == nil
		if removedBySync && out[u.Key()].digest == "" {
			out[u.Key()] = approvableUnit{digest: baseApprovalDigest(u)}
		}
	}
	return out
}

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

// unitDigests computes what the approval of a unit stores, so that the approval lapses with the next edit.
//
// An approval has one main digest of the unit's inputs. Users have stored those, so the formula cannot
// change. An input that it omits is stored beside it as a named supplement, such as "the values file
// shop/values-gpu.yaml".
//
// A unit is looked up by the folder of its management cluster, and by its key, "Kind/namespace/name".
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
	return slices.Concat(d.recordedInputs(u), d.filesThatMayBeRead(u), d.changedValuesFiles(u), replacements)
}

// recordedInputs returns the supplements that the renderer recorded for the unit, on either side.
func (d *unitDigests) recordedInputs(u *target.Unit) []approval.Supplement {
	inHead := u.Supplements()
	inBase := map[string]string{}
	if inBothRevisions(u) {
		inBase = u.OtherSide.Supplements()
	}
	var out []approval.Supplement
	for _, name := range lists.SortedUnique(slices.AppendSeq(slices.Collect(maps.Keys(inHead)), maps.Keys(inBase))) {
		out = append(out, approval.Supplement{Name: name, Digest: inHead[name], Changed: d.change.ComparesRevisions() && inHead[name] != inBase[name]})
	}
	return out
}

// filesThatMayBeRead covers the files that a unit owns: it names them or has them in its folder, but
// rendering did not read them. The real tool may.
func (d *unitDigests) filesThatMayBeRead(u *target.Unit) []approval.Supplement {
	base := u.OtherSide
	if base == nil || u.OwnedDigest() == "" && base.OwnedDigest() == "" {
		return nil
	}

	changed := d.change.ComparesRevisions() && u.OwnedDigest() != base.OwnedDigest()
	if base.LeavesOutEdits() && !u.LeavesOutEdits() {
		// Earlier releases could not build this base, and may have taken the unit for new. Their
		// approvals then lack this supplement, which must not be required; see former_approvals.go.
		changed = false
	}
	return []approval.Supplement{{Name: "the other files that it may read", Digest: u.OwnedDigest(), LegacyDigest: u.FormerOwnedDigest(), Changed: changed}}
}

// possibleReplacements handles a file that is not rendered, and is moved and edited in one change, say
// from pool.yaml.j2 to workers.yaml.j2. The gate sees a removal, which needs an approval, and
// a new file, which needs none. So that approval must also cover the content of all such new files.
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
			unevaluated := !isControllerManaged(u) && rendersDespite(gap)
			if unevaluated && isNew {
				digests = append(digests, gap.Digests.Inputs)
			}
		}
	}
	return []approval.Supplement{{Name: "the new files that may replace it", Digest: manifest.Hash(lists.SortedUnique(digests)...), Changed: true, OnlyIfRecorded: true}}
}

// losesFile reports whether a chart or folder without a definition loses a file whose effect was not evaluated.
func (d *unitDigests) losesFile(old *target.Unit) bool {
	if isControllerManaged(old) {
		return false
	}
	for _, gap := range old.Gaps {
		file, changed := d.change.Files[d.change.WithoutRevision(gap.File)]
		removed := changed && !file.InHead()
		if rendersDespite(gap) && removed {
			return true
		}
	}
	return false
}

// changedValuesFiles returns the edited and removed files with which a script may install a chart. The
// digest of an approval covers only the first of them.
func (d *unitDigests) changedValuesFiles(u *target.Unit) []approval.Supplement {
	if !inBothRevisions(u) || !d.change.ComparesRevisions() {
		return nil
	}
	var out []approval.Supplement
	for _, gap := range u.OtherSide.Gaps {
		if gap.Kind != render.UnusedValues || hasEqualGap(u, gap) {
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
		removedBySync := change.Live && !inBothRevisions(u)
		if removedBySync && out[u.Key()].digest == "" {
			out[u.Key()] = approvableUnit{digest: baseApprovalDigest(u)}
		}
	}
	return out
}

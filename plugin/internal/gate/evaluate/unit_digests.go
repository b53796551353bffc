package evaluate

import (
	"maps"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/target"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/chart"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/approval"
)

// unitDigests gives the digests under which units are approved. Each folder's units are found once.
type unitDigests struct {
	change   *pipeline.Change
	byFolder manifest.Memo[string, map[string]approvable]
}

// approvable is a unit of the head, or one that a sync removes from the cluster.
type approvable struct {
	// unit is nil if it is removed.
	unit   *target.Unit
	digest string
}

// find returns the unit with a key, as the management cluster of a folder sees it.
func (d *unitDigests) find(folder, key string) approvable {
	return d.byFolder.Get(folder, func() map[string]approvable { return findApprovable(d.change, folder) })[key]
}

func (d *unitDigests) of(folder, key string) string { return d.find(folder, key).digest }

// supplements is for approval.Matcher.Supplements.
func (d *unitDigests) supplements(folder, key string) []approval.Supplement {
	u := d.find(folder, key).unit
	successors := d.successors(key)
	if u == nil {
		return successors
	}
	now := u.Supplements()
	before := map[string]string{}
	if u.Peer != nil {
		before = u.Peer.Supplements()
	}
	var out []approval.Supplement
	for _, name := range lists.Set(slices.AppendSeq(slices.Collect(maps.Keys(now)), maps.Keys(before))) {
		out = append(out, approval.Supplement{Name: name, Digest: now[name], Changed: d.change.ComparesRevisions() && now[name] != before[name]})
	}
	if u.Peer != nil && u.OwnedDigest()+u.Peer.OwnedDigest() != "" {
		changed := d.change.ComparesRevisions() && u.OwnedDigest() != u.Peer.OwnedDigest()
		out = append(out, approval.Supplement{Name: "the other files that it may read", Digest: u.OwnedDigest(), Former: u.FormerOwnedDigest(), Changed: changed})
	}
	return slices.Concat(out, d.changedValuesFiles(u), successors)
}

// successors ties the approval of a removed template or values file to the new files that are not
// evaluated either: it may have been moved and edited.
func (d *unitDigests) successors(key string) []approval.Supplement {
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
			unevaluated := u.Definition == nil && gap.Cause == render.Latent
			if unevaluated && isNew {
				digests = append(digests, gap.Digest)
			}
		}
	}
	return []approval.Supplement{{Name: "the new files that may replace it", Digest: manifest.Hash(lists.Set(digests)...), Changed: true, IfHeld: true}}
}

// losesFile reports whether a file is removed whose effect on a unit of the layout was not evaluated.
func (d *unitDigests) losesFile(old *target.Unit) bool {
	if old.Definition != nil {
		return false
	}
	for _, gap := range old.Gaps {
		file, changed := d.change.Files[d.change.WithoutRevision(gap.File)]
		removed := changed && !file.InHead()
		if gap.Cause == render.Latent && removed {
			return true
		}
	}
	return false
}

// changedValuesFiles are the edited and removed files with which a script may install a chart.
// The digest of an approval covers only the first.
func (d *unitDigests) changedValuesFiles(u *target.Unit) []approval.Supplement {
	if u.Peer == nil || !d.change.ComparesRevisions() {
		return nil
	}
	var out []approval.Supplement
	for _, gap := range u.Peer.Gaps {
		if gap.Reason != chart.UnusedValues || hasGap(u, gap) {
			continue
		}
		name := d.change.WithoutRevision(gap.File)
		digest := valuesDigest(u, name)
		// A link is no changed file, but it has other values once its target is edited.
		if _, changed := d.change.Files[name]; changed || digest != removedValues {
			out = append(out, approval.Supplement{Name: "the values file " + name, Digest: digest, Changed: true, Shown: true})
		}
	}
	return out
}

// removedValues is the digest of a file that no longer holds values of the chart.
const removedValues = "removed"

func valuesDigest(u *target.Unit, file string) string {
	for _, gap := range u.Gaps {
		if gap.Reason == chart.UnusedValues && gap.File == file {
			return gap.Digest
		}
	}
	return removedValues
}

func findApprovable(change *pipeline.Change, folder string) map[string]approvable {
	out := map[string]approvable{}
	for _, u := range change.Units.Head {
		if out[u.Key()].digest == "" || u.Environment == folder {
			out[u.Key()] = approvable{u, u.Approval}
		}
	}
	for _, u := range change.Units.Base {
		removedBySync := change.Live && u.Peer == nil
		if removedBySync && out[u.Key()].digest == "" {
			out[u.Key()] = approvable{digest: baseApprovalDigest(u)}
		}
	}
	return out
}

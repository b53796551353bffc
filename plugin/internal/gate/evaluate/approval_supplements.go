package evaluate

import (
	"maps"
	"slices"

	"k8s.io/apimachinery/pkg/util/sets"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/target"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/approval"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/evaluate/internal/gaps"
)

// supplements returns the inputs of a chart or release that its approval stores beside the main digest.
// Users have stored main digests, so their formula cannot be extended. An input that it omits gets a name
// and a digest of its own, such as "the values file shop/values-gpu.yaml".
//
// A supplement is compared with the approval only if it is marked as Changed. Two flags excuse an approval that
// does not list it: OnlyIfRecorded any approval, and VisiblePartInDigest one in the old format.
func (d *unitDigests) supplements(folder, key string) []approval.Supplement {
	u := d.find(folder, key).unit
	ofAnySubject := slices.Concat(d.possibleReplacements(key), d.repairedFolder(folder, key), d.editedMergedValues(key), d.changedPlaces(folder, key))
	if u == nil {
		return ofAnySubject
	}
	return slices.Concat(d.recordedInputs(u), d.filesThatMayBeRead(u), d.changedValuesFiles(u), d.editsOfHiddenChildren(u), d.editsBehindUnrenderedBase(u), ofAnySubject)
}

// editedMergedValues returns a supplement if the change edits the values that a late merge key gives an object or an
// Application. The main digest has those that kustomize reads instead; see model.Dispute.
func (d *unitDigests) editedMergedValues(key string) []approval.Supplement {
	if !d.change.ComparesRevisions() {
		return nil
	}
	mergedValues := func(o target.DeliveredObject) []string {
		return lists.Map(manifest.MergeDisputes(o.Object.Object), manifest.KubectlDigest)
	}

	var digests []string
	isNew := true
	for _, e := range d.change.Units.Entries {
		isSubject := render.ID{Kind: e.Kind, Namespace: e.Namespace, Name: e.Name}.Key() == key
		if !isSubject || len(e.RenderedInHead) == 0 || e.GroupKind == manifest.Secret { // An approval covers no value of a Secret.
			continue
		}
		if after := lists.FlatMap(e.RenderedInHead, mergedValues); !slices.Equal(after, lists.FlatMap(e.RenderedInBase, mergedValues)) {
			digests = append(digests, manifest.Hash(after...))
			isNew = isNew && len(e.RenderedInBase) == 0
		}
	}
	if len(digests) == 0 {
		return nil
	}
	return []approval.Supplement{{Name: "its merged values", Digest: manifest.Hash(lists.SortedUnique(digests)...), Changed: true, OnlyIfRecorded: isNew}}
}

// changedPlaces covers where the change adds, edits or removes an object of another node manager. The main digest has
// only its content, and many clusters get the same MachineConfig, or the same version in their ClusterVersion.
func (d *unitDigests) changedPlaces(folder, key string) []approval.Supplement {
	if !d.change.ComparesRevisions() {
		return nil
	}
	var places []string
	addChanged := func(definitions, otherSide []target.DeliveredObject) {
		for _, o := range definitions {
			isSame := func(other target.DeliveredObject) bool {
				return other.Unit == o.Unit.OtherSide && manifest.Equal(o.Object.Object, other.Object.Object)
			}
			if !slices.ContainsFunc(otherSide, isSame) {
				places = append(places, o.Unit.ManagementClusterPath+" "+o.Unit.Destination+" "+o.Unit.Key())
			}
		}
	}
	for _, e := range d.change.Units.Entries {
		isSubject := kinds.RoleOf(e.GroupKind) == kinds.NodeManager && render.ID{Kind: e.Kind, Namespace: e.Namespace, Name: e.Name}.Key() == key
		if isSubject && (folder == "" || slices.Contains([]string{e.Target.Folder, e.Target.String(), e.Target.ExplicitName()}, folder)) {
			addChanged(e.RenderedInHead, e.RenderedInBase)
			addChanged(e.RenderedInBase, e.RenderedInHead)
		}
	}
	if len(places) == 0 {
		return nil
	}
	return []approval.Supplement{{Name: "the places where it changes", Digest: manifest.Hash(lists.SortedUnique(places)...), Changed: true, OnlyIfRecorded: true}}
}

// editsOfHiddenChildren handles a parent that no longer builds. Its children with pools are then not
// compared, but they stay in the cluster and go on applying their files.
func (d *unitDigests) editsOfHiddenChildren(parent *target.Unit) []approval.Supplement {
	if !d.change.ComparesRevisions() || !parent.IsUnbuilt() {
		return nil
	}
	children := lists.Filter(d.change.Units.Base, func(u *target.Unit) bool {
		return target.UnbuiltParentInOtherRevision(u) == parent && u.ShowsPools()
	})
	if len(children) == 0 {
		return nil
	}

	return []approval.Supplement{{Name: "the files of its children", Digest: d.digestOfEdits(inputFilesOf(children)), Changed: true, OnlyIfRecorded: true}}
}

// editsBehindUnrenderedBase handles a unit that renders only in the head, such as an ApplicationSet whose cluster
// Secret the change adds. Nothing shows which pools it had, and its children now read their files. So without this
// supplement, a later push could remove a pool from those files unseen.
func (d *unitDigests) editsBehindUnrenderedBase(head *target.Unit) []approval.Supplement {
	base := head.BaseVersion()
	if !d.change.ComparesRevisions() || base == nil {
		return nil
	}
	isClosed := func(old render.Gap) bool {
		return old.StopsBuild() && !slices.ContainsFunc(head.Gaps, func(gap render.Gap) bool { return gap.Reason == old.Reason })
	}
	if !slices.ContainsFunc(base.Gaps, isClosed) {
		return nil
	}

	children := lists.Filter(d.change.Units.Head, func(u *target.Unit) bool { return target.UnbuiltParentInOtherRevision(u) == base })
	files := sets.New(inputFilesOf(append(children, base))...).Delete(head.InputFiles...)
	return []approval.Supplement{{Name: "the files behind its base", Digest: d.digestOfEdits(files.UnsortedList()), Changed: true, OnlyIfRecorded: true}}
}

func inputFilesOf(units []*target.Unit) []string {
	return lists.FlatMap(units, func(u *target.Unit) []string { return u.InputFiles })
}

// digestOfEdits covers those of the files that the change edits.
func (d *unitDigests) digestOfEdits(files []string) string {
	var digests []string
	for _, name := range files {
		// The approval cannot store the digest of its own file.
		if file, changed := d.change.Files[d.change.WithoutRevision(name)]; changed && !file.HasOnly(approval.IsManifest) {
			digests = append(digests, file.Digest())
		}
	}
	return manifest.Hash(lists.SortedUnique(digests)...)
}

// repairedFolder handles a folder that holds its own Application or Kustomization. If it does not build in
// the base, it has another key there than in the head. Its main digest is then that of a removal, which
// would outlast any further edit of the folder.
func (d *unitDigests) repairedFolder(folder, key string) []approval.Supplement {
	if !d.change.ComparesRevisions() {
		return nil
	}
	for _, base := range d.change.Units.Base {
		isUnpairedFolder := !base.InBothRevisions() && !base.IsControllerManaged()
		if !isUnpairedFolder || !base.IsUnbuilt() || base.Environment != folder || base.Key() != key {
			continue
		}
		digest := gaps.RemovalDigest(base.ID)
		if head := target.Counterpart(base); head != nil {
			digest = head.ApprovalDigest
		}
		return []approval.Supplement{{Name: "the folder that did not build", Digest: digest, Changed: true, OnlyIfRecorded: true}}
	}
	return nil
}

// recordedInputs returns the supplements that the renderer recorded for the unit, in either revision.
func (d *unitDigests) recordedInputs(u *target.Unit) []approval.Supplement {
	inHead := u.Supplements()
	inBase := map[string]string{}
	if u.InBothRevisions() {
		inBase = u.BaseVersion().Supplements()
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
	base := u.BaseVersion()
	if base == nil {
		return nil
	}
	if u.OwnedDigest() == "" && base.OwnedDigest() == "" { // The unit owns no files.
		return nil
	}

	changed := d.change.ComparesRevisions() && u.OwnedDigest() != base.OwnedDigest()
	if patchesMissingRemoteBase(base) && !patchesMissingRemoteBase(u) {
		// Earlier versions of this program could not build such a base, and may have taken the unit for new.
		// Their approvals then lack this supplement, so it must not be required; see former_whole_units.go.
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
		for _, unrendered := range u.Gaps {
			file, changed := d.change.Files[unrendered.File]
			isNew := changed && !file.InBase()
			if isNew && isUnevaluatedFile(u, unrendered) {
				digests = append(digests, unrendered.Digests.Inputs)
			}
		}
	}
	return []approval.Supplement{{Name: "the new files that may replace it", Digest: manifest.Hash(lists.SortedUnique(digests)...), Changed: true, OnlyIfRecorded: true}}
}

// isUnevaluatedFile reports whether a gap is a skipped file, such as pool.yaml.j2, in a chart or folder that
// otherwise renders, and that no Flux or Argo CD object applies.
func isUnevaluatedFile(u *target.Unit, gap render.Gap) bool {
	return !u.IsControllerManaged() && gap.LeavesOutputUsable()
}

// losesFile reports whether the change removes an unevaluated file of a unit.
func (d *unitDigests) losesFile(old *target.Unit) bool {
	for _, unrendered := range old.Gaps {
		file, changed := d.change.Files[d.change.WithoutRevision(unrendered.File)]
		removed := changed && !file.InHead()
		if removed && isUnevaluatedFile(old, unrendered) {
			return true
		}
	}
	return false
}

// changedValuesFiles handles values files that no known release uses, so that a script may install the chart
// with them. Each is a gap of the kind UnusedValues. The main digest covers only the first that is edited or
// removed, so each of those gets a supplement.
func (d *unitDigests) changedValuesFiles(u *target.Unit) []approval.Supplement {
	if !u.InBothRevisions() || !d.change.ComparesRevisions() {
		return nil
	}
	var out []approval.Supplement
	for _, unrendered := range u.BaseVersion().Gaps {
		if unrendered.Kind != render.UnusedValues || u.HasEqualGap(unrendered) {
			continue
		}
		name := d.change.WithoutRevision(unrendered.File)
		digest := valuesDigest(u, name)
		_, isInDiff := d.change.Files[name]
		// If only the target of a symbolic link is edited, the link has other values without being in the diff.
		hasOtherValues := digest != removedValues
		if isInDiff || hasOtherValues {
			out = append(out, approval.Supplement{Name: "the values file " + name, Digest: digest, Changed: true, VisiblePartInDigest: true})
		}
	}
	return out
}

// removedValues stands in for the digest of a file that no longer has values of the chart.
const removedValues = "removed"

func valuesDigest(u *target.Unit, file string) string {
	for _, unrendered := range u.Gaps {
		if unrendered.Kind == render.UnusedValues && unrendered.File == file {
			return unrendered.Digests.Inputs
		}
	}
	return removedValues
}

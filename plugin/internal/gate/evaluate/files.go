package evaluate

import (
	"cmp"
	"maps"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/evaluate/internal/management"
)

// nothingReads begins a clause about a file that no unit reads.
const nothingReads = "no Kustomization, HelmRelease or Application reads"

// FileCounts sums up the changed files that the user selected.
type FileCounts struct {
	Changed, Unread, Excluded int
	// NoneDiffers is true if no file changes, in the input or beside it.
	NoneDiffers bool
}

// fileChange has the facts that decide a file's disposition, that is, whether and why its change passes.
type fileChange struct {
	// reader is the strictest of the units that read the file. It is nil if no unit does.
	reader  *readerDisposition
	ignored bool
	// unrenderedObject names a pool or unit that the file changes, although no unit reads the file, or
	// the chart that does has no such change in its output.
	unrenderedObject string
	// suspicion is set if a script or ytt may make machines from the file, which no unit would show.
	suspicion *suspicion
	// undelivered is true if the file has pools, but no unit delivers them.
	undelivered bool
	hasObjects  bool
}

// isSuspect reports whether the file may affect machines in a way that no rendered output shows.
func (c fileChange) isSuspect() bool { return c.unrenderedObject != "" || c.suspicion != nil }

func (c fileChange) isExcludedOrFails() bool {
	if c.ignored || c.unrenderedObject != "" {
		return true
	}
	return c.reader != nil && slices.Contains([]Disposition{Unaccounted, Excluded}, c.reader.disposition)
}

func (c fileChange) disposition() (Disposition, string) {
	switch {
	case c.reader != nil && c.unrenderedObject != "":
		return Unaccounted, "this file changes " + c.unrenderedObject + ", but the rendered output of its chart does not show the edit"
	case c.reader != nil && c.suspicion == nil:
		return c.reader.disposition, c.reader.reason
	case c.ignored:
		return Excluded, "it matches --ignore"
	case c.unrenderedObject != "":
		return Unaccounted, "this file changes " + c.unrenderedObject + ", but " + nothingReads + " the file"
	case c.suspicion != nil:
		return Unaccounted, c.suspicion.reason
	case c.undelivered:
		return NoEffect, "no Kustomization, HelmRelease or Application applies this file"
	case c.hasObjects:
		return Outside, "none of its objects is machine-related"
	}
	return Outside, nothingReads + " this file"
}

// accountForFiles gives each changed file its disposition. A file passes if a unit reads it, since the
// unit's objects are then Evaluated, or if it is Outside of what affects machines. It is Unaccounted,
// and fails the gate, if it may affect machines in a way that no output shows. The counts are nil
// unless two revisions are compared.
func accountForFiles(change *pipeline.Change, gaps []Gap, machineKinds []kinds.Link) ([]Change, *FileCounts) {
	uses := findFileUses(change, gaps)
	var out []Change
	counts := &FileCounts{NoneDiffers: len(change.Files) == 0}
	unread := newUnreadFiles(change, machineKinds)
	for _, name := range slices.Sorted(maps.Keys(change.Files)) {
		file := change.Files[name]
		if !file.Selected() {
			continue
		}

		c := examineFile(change, name, uses[name], unread, machineKinds)
		entry := c.toChange(name, file)
		out = append(out, entry)

		counts.Changed++
		switch {
		case entry.Disposition == Excluded:
			counts.Excluded++
		case file.IsSettings(): // settings are read, and may define releases
		case uses[name].onlyByUnappliedUnits(), c.isSuspect(), c.reader == nil && !c.hasObjects:
			counts.Unread++
		}
	}
	if !change.ComparesRevisions() {
		return out, nil
	}
	return out, counts
}

// examineFile collects the facts about a changed file. If no unit reads it, or it only lies in the folder
// of a chart, a script may still apply it. Its content is then searched for signs of machines.
func examineFile(change *pipeline.Change, name string, use fileUse, unread unreadFiles, machineKinds []kinds.Link) fileChange {
	file := change.Files[name]
	c := fileChange{reader: use.reader, ignored: file.Ignored(), hasObjects: file.HasObjects()}
	switch {
	case c.ignored: // nothing more is needed
	case use.onlyByUnappliedUnits():
		c.undelivered = file.Content().Has(manifest.Clusters | manifest.Machines)
	case c.reader == nil:
		c.unrenderedObject = changedMachineObject(change, file, machineKinds)
		c.suspicion = unread.findSuspicion(name)
	case c.reader.disposition == Evaluated && file.IsChartData():
		c.unrenderedObject = editMissingFromOutput(change, name, machineKinds)
	case c.reader.disposition == Evaluated && isUnusedChartFile(change, name):
		c.suspicion = unread.suspicionInChart(name)
	}

	if !c.isExcludedOrFails() {
		c.suspicion = cmp.Or(unread.yttSuspicion(name), c.suspicion)
	}
	return c
}

// toChange returns the file's entry in the result. A suspect file gets a subject, which an approval
// must name.
func (c fileChange) toChange(name string, file pipeline.ChangedFile) Change {
	entry := Change{Type: File, Name: name, OfUnit: c.reader != nil && !c.isSuspect()}
	entry.Disposition, entry.Reason = c.disposition()
	if entry.Disposition == Outside && !c.hasObjects {
		entry.PassesUnread = !file.IsDocumentation() && !file.IsSettings()
	}

	how := "name the file with --filename, or leave it out with --ignore if it affects no machines, or " + reviewAdvice
	if c.unrenderedObject == "" && c.suspicion != nil {
		how = c.suspicion.how
		entry.needsRelease = c.suspicion.needsRelease
	}
	if c.isSuspect() {
		entry.needed = &neededApproval{request: approvalRequest{
			Kind: "File", Name: name, Position: model.Position{File: name, Line: 1, Column: 1}, Digest: file.Digest(),
			Message: name + ": " + entry.Reason, How: how,
		}}
		entry.Note = entry.needed.note()
	}
	return entry
}

// changedMachineObject names a machine-related object that a file which no unit reads adds, edits or
// removes, or returns "". An added pool counts too, since it may exist already, unless it only moved there.
func changedMachineObject(change *pipeline.Change, file pipeline.ChangedFile, machineKinds []kinds.Link) string {
	before, after := file.Manifests()
	for _, o := range objectsOf(after) {
		if !kinds.ShapesMachines(o, machineKinds) {
			continue
		}
		if findInFile(before, o) == nil && !existsUnchangedInBase(change, o) {
			return o.Kind + " " + o.Name
		}
	}
	if before == nil {
		return ""
	}

	unparsable := after != nil && after.Err != nil
	if unparsable && after.Content.Has(manifest.Clusters|manifest.Machines) {
		return "text that names Cluster API or HyperShift"
	}
	for _, old := range before.Objects {
		changed := findInFile(after, old)
		edited := changed != nil && len(changedFields(old, changed)) > 0
		editedOrRemoved := edited || changed == nil
		if kinds.ShapesMachines(old, machineKinds) && editedOrRemoved {
			return old.Kind + " " + old.Name
		}
		if manifest.IsUnit(old) && edited {
			return old.Kind + " " + old.Name
		}
	}
	if file.PatchesMachines() {
		return "a patch for pools"
	}
	return ""
}

func objectsOf(file *manifest.File) []*model.Object {
	if file == nil {
		return nil
	}
	return file.Objects
}

func existsUnchangedInBase(change *pipeline.Change, o *model.Object) bool {
	for _, s := range change.Scopes {
		if old := management.Find(o.Reference(), s.Base); old != nil && len(changedFields(old, o)) == 0 {
			return true
		}
	}
	return false
}

func findInFile(file *manifest.File, o *model.Object) *model.Object {
	for _, other := range objectsOf(file) {
		if other.Reference() == o.Reference() {
			return other
		}
	}
	return nil
}

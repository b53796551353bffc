package evaluate

import (
	"cmp"
	"maps"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/gate"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/target"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/discover"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/evaluate/internal/scope"
)

// FileCounts sums up the changed files that the user selected.
type FileCounts struct {
	Changed, Unread, Excluded int
	// NoneDiffers is true if no file changes, in the input or beside it.
	NoneDiffers bool
}

// reader is what a unit that reads a changed file makes of it.
type reader struct {
	disposition Disposition
	reason      string
}

// fileChange is everything that the disposition of a file depends on.
type fileChange struct {
	// reader is the strictest of the units that read the file. It is nil if no unit does.
	reader *reader
	// ignored is true if --ignore names the file.
	ignored bool
	// stray names a pool or unit that the file changes, although no unit reads it, or the
	// chart that does has no such change in its output.
	stray string
	// suspicion is nil unless a script or ytt may make machines with the file, in a way that no unit shows.
	suspicion *suspicion
	// undelivered is true if the file holds pools, and the units around it leave it out.
	undelivered bool
	// parsed is true if the file holds Kubernetes objects.
	parsed bool
}

// isSuspect reports whether the file may reach machines in a way that no unit shows.
func (c fileChange) isSuspect() bool { return c.stray != "" || c.suspicion != nil }

// isSettled reports whether the file is excluded or fails the gate, whatever else may read it.
func (c fileChange) isSettled() bool {
	if c.ignored || c.stray != "" {
		return true
	}
	return c.reader != nil && slices.Contains([]Disposition{Unaccounted, Excluded}, c.reader.disposition)
}

// disposition applies the first rule that fits.
func (c fileChange) disposition() (Disposition, string) {
	switch {
	case c.reader != nil && c.stray != "":
		return Unaccounted, "it changes " + c.stray + ", but the output of its chart does not show that"
	case c.reader != nil && c.suspicion == nil:
		return c.reader.disposition, c.reader.reason
	case c.ignored:
		return Excluded, "it matches --ignore"
	case c.stray != "":
		return Unaccounted, "it changes " + c.stray + ", but no unit reads it"
	case c.suspicion != nil:
		return Unaccounted, c.suspicion.reason
	case c.undelivered:
		return NoEffect, "no unit delivers it"
	case c.parsed:
		return Outside, "none of its objects is machine-related"
	}
	return Outside, "no unit reads it"
}

// accountForFiles gives each changed file its disposition. The counts are nil unless two
// revisions are compared.
func accountForFiles(change *pipeline.Change, gaps []Gap, machineKinds []kinds.Link) ([]Change, *FileCounts) {
	readers, idle := fileReaders(change, gaps)
	var out []Change
	counts := &FileCounts{NoneDiffers: len(change.Files) == 0}
	unread := newUnreadFiles(change, machineKinds)
	for _, name := range slices.Sorted(maps.Keys(change.Files)) {
		file := change.Files[name]
		if !file.Selected() {
			continue
		}
		c := fileChange{reader: readers[name], ignored: file.Ignored(), parsed: file.Parsed()}
		switch {
		case c.ignored:
		case idle[name]:
			c.undelivered = file.Content().Has(manifest.Clusters | manifest.Machines)
		case c.reader == nil:
			c.stray = strayObject(change, file, machineKinds)
			c.suspicion = unread.suspect(name)
		case c.reader.disposition == Evaluated && file.IsChartData():
			c.stray = notInOutput(change, name, machineKinds)
		case c.reader.disposition == Evaluated && isOnlyCarried(change, name):
			c.suspicion = unread.suspectInChart(name)
		}
		if !c.isSettled() {
			c.suspicion = cmp.Or(unread.suspectYtt(name), c.suspicion)
		}
		entry := c.entry(name, file)
		out = append(out, entry)

		counts.Changed++
		switch {
		case entry.Disposition == Excluded:
			counts.Excluded++
		case file.IsSettings(): // they were read, and may define releases
		case idle[name], c.isSuspect(), c.reader == nil && !c.parsed:
			counts.Unread++
		}
	}
	if !change.ComparesRevisions() {
		return out, nil
	}
	return out, counts
}

// entry gives a file its disposition, and a suspect one the subject to approve.
func (c fileChange) entry(name string, file pipeline.ChangedFile) Change {
	entry := Change{Type: File, Name: name, OfUnit: c.reader != nil && !c.isSuspect()}
	entry.Disposition, entry.Reason = c.disposition()
	if entry.Disposition == Outside && !c.parsed {
		entry.PassesUnread = !file.IsDocumentation() && !file.IsSettings()
	}

	how := "name it with --filename, or leave it out with --ignore, or " + reviewIt
	if c.stray == "" && c.suspicion != nil {
		how = c.suspicion.how
		entry.needsRelease = c.suspicion.needsRelease
	}
	if c.isSuspect() {
		entry.subject = &subject{Unit: gate.Unit{
			Kind: "File", Name: name, Position: model.Position{File: name, Line: 1, Column: 1}, Digest: file.Digest(),
			Message: name + ": " + entry.Reason, How: how,
		}}
		entry.Note = entry.subject.note()
	}
	return entry
}

// fileReaders finds the units that read each changed file. Idle are the files that only
// undelivered units read.
func fileReaders(change *pipeline.Change, gaps []Gap) (readers map[string]*reader, idle map[string]bool) {
	if len(change.Files) == 0 {
		return nil, nil
	}
	strictest := map[*target.Unit]Gap{}
	for _, g := range gaps {
		if !g.Changed {
			continue
		}
		if known, seen := strictest[g.Unit]; !seen || g.Disposition < known.Disposition {
			strictest[g.Unit] = g
		}
	}
	readers = map[string]*reader{}
	idle = map[string]bool{}
	delivered := map[string]bool{}
	for _, u := range slices.Concat(change.Units.Head, change.Units.Base) {
		g, incomplete := strictest[u]
		if !incomplete {
			g, incomplete = strictest[u.Peer]
		}
		names := u.Inputs
		if incomplete && u.Definition != nil {
			names = append(slices.Clip(names), u.Position().File)
		}
		for _, name := range names {
			file, changed := change.Files[name]
			if !changed {
				continue
			}
			// A script may still install a file that the change takes out of an entry of releases.
			wasDeclared := u.IsDeclared() && slices.Contains(change.Units.Base, u)
			if wasDeclared && file.InHead() {
				continue
			}
			if isVariantWith(u, name) && !showsEdit(u) {
				continue
			}
			delivered[name] = delivered[name] || !u.Idle
			idle[name] = !delivered[name]
			switch {
			case incomplete:
				readers[name] = stricterReader(readers[name], reader{g.Disposition, "it belongs to " + unitChange(g).Title()})
			case u.Idle:
			case u.Kind == string(discover.Template):
				readers[name] = stricterReader(readers[name], reader{NoEffect, "it is a template of another tool, and is new or only moved"})
			default:
				readers[name] = stricterReader(readers[name], reader{Evaluated, "its objects are compared"})
			}
		}
	}
	return readers, idle
}

// readerOrder puts first what a user most needs to know about a file that several units read.
var readerOrder = []Disposition{Unaccounted, Excluded, Evaluated, NoEffect}

func stricterReader(known *reader, other reader) *reader {
	if known != nil && slices.Index(readerOrder, known.disposition) <= slices.Index(readerOrder, other.disposition) {
		return known
	}
	return &other
}

// strayObject names something machine-related that a file adds, edits or removes. Nothing
// says whether a pool in such a file exists, unless it only moved there.
func strayObject(change *pipeline.Change, file pipeline.ChangedFile, machineKinds []kinds.Link) string {
	before, after := file.Manifests()
	for _, o := range objectsOf(after) {
		if !kinds.ShapesMachines(o, machineKinds) {
			continue
		}
		if sameName(before, o) == nil && !inBase(change, o) {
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
		changed := sameName(after, old)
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

// inBase reports whether the base has the same object.
func inBase(change *pipeline.Change, o *model.Object) bool {
	for _, s := range change.Scopes {
		if old := scope.Find(o.Reference(), s.Base); old != nil && len(changedFields(old, o)) == 0 {
			return true
		}
	}
	return false
}

func sameName(file *manifest.File, o *model.Object) *model.Object {
	for _, other := range objectsOf(file) {
		if other.Reference() == o.Reference() {
			return other
		}
	}
	return nil
}

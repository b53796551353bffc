package render

import (
	"maps"
	"slices"
	"strconv"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// Moved names the documents whose digests differ from the pin's.
func (c *Comparison) Moved() []Change {
	if c.Pinned == nil {
		return nil
	}
	return c.HeadAgainst(c.Pinned.Side()).ChangesSince(c.Pinned.Side())
}

// ChangesSince lists the changed paths, or only the changed documents if base is a pin.
func (s *Side) ChangesSince(base *Side) []Change { return s.changesSince(base, withValues) }

func (s *Side) changesSince(base *Side, level detail) []Change {
	before, after := base.Digests.Documents, s.Digests.Documents
	if before == nil {
		return nil
	}
	var out []Change
	for _, name := range keysOf(before, after) {
		var changes []Change
		if documents := find(s.Outputs, name); base.Outputs != nil {
			changes = diffDocuments(name, find(base.Outputs, name), documents, level)
		} else {
			pinned, head := realign(before[name], after[name], documents)
			changes = moved(name, pinned, head)
		}
		if len(changes) == 0 {
			// Reordering documents without metadata changes the fingerprint, but no path.
			changes = moved(name, before[name], after[name])
		}
		locate(changes, find(base.Outputs, name), find(s.Outputs, name))
		out = append(out, changes...)
	}
	return out
}

// locate gives the changes of documents without a name their file.
func locate(changes []Change, base, head []Content) {
	before, after := unnamedPlaces(base), unnamedPlaces(head)
	for i, c := range changes {
		if c.Kind == Removed && c.Path == "" {
			changes[i].File = before[c.Document]
		} else {
			changes[i].File = after[c.Document]
		}
	}
}

// unnamedPlaces maps labels such as #3 to files, with a line if the file has several documents.
func unnamedPlaces(documents []Content) map[string]string {
	perFile := map[string]int{}
	for _, doc := range documents {
		perFile[doc.File]++
	}

	places := map[string]string{}
	for _, doc := range documents {
		unnamed := doc.Object == nil && !doc.file
		if !unnamed || doc.File == "" {
			continue
		}
		places[doc.Label] = doc.File
		if perFile[doc.File] > 1 {
			places[doc.Label] += ":" + strconv.Itoa(doc.Line)
		}
	}
	return places
}

// keysOf are the keys that any of the maps has, sorted.
func keysOf[V any](a, b map[string]V) []string {
	return lists.Set(slices.AppendSeq(slices.Collect(maps.Keys(a)), maps.Keys(b)))
}

func moved(name string, pinned, head map[string]string) []Change {
	var out []Change
	for _, label := range keysOf(pinned, head) {
		was, before := pinned[label]
		is, now := head[label]
		switch {
		case !before:
			out = append(out, Change{Case: name, Document: label, Kind: Added})
		case !now:
			out = append(out, Change{Case: name, Document: label, Kind: Removed})
		case was != is:
			out = append(out, Change{Case: name, Document: label, Kind: Changed})
		}
	}
	return out
}

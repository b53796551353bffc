package render

import (
	"maps"
	"slices"
	"strconv"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// Moved returns the documents whose digests differ from those stored in the pin.
func (c *Comparison) Moved() []Change {
	if c.Pinned == nil {
		return nil
	}
	return c.HeadAgainst(c.Pinned.Side()).ChangesSince(c.Pinned.Side())
}

// ChangesSince lists the changed paths, or only the changed documents if base is a pin.
func (s *Side) ChangesSince(base *Side) []Change { return s.changesSince(base, withValues) }

func (s *Side) changesSince(base *Side, level detailLevel) []Change {
	before := base.Digests.Documents
	after := s.Digests.Documents
	if before == nil {
		return nil
	}

	var out []Change
	for _, caseName := range sortedKeyUnion(before, after) {
		var changes []Change
		if documents := documentsOfCase(s.Outputs, caseName); base.Outputs != nil {
			changes = diffDocuments(caseName, documentsOfCase(base.Outputs, caseName), documents, level)
		} else {
			pinned, head := realign(before[caseName], after[caseName], documents)
			changes = diffDigests(caseName, pinned, head)
		}

		if len(changes) == 0 {
			// Reordering documents without metadata changes the fingerprint, but no path.
			changes = diffDigests(caseName, before[caseName], after[caseName])
		}
		setChangeFiles(changes, documentsOfCase(base.Outputs, caseName), documentsOfCase(s.Outputs, caseName))
		out = append(out, changes...)
	}
	return out
}

// setChangeFiles sets File in the changes of documents that have no name.
func setChangeFiles(changes []Change, base, head []Content) {
	before, after := unnamedDocumentLocations(base), unnamedDocumentLocations(head)
	for i, c := range changes {
		if c.Kind == Removed && c.Path == "" {
			changes[i].File = before[c.Document]
		} else {
			changes[i].File = after[c.Document]
		}
	}
}

// unnamedDocumentLocations maps labels such as #3 to files, with a line if the file has several documents.
func unnamedDocumentLocations(documents []Content) map[string]string {
	perFile := map[string]int{}
	for _, doc := range documents {
		perFile[doc.File]++
	}

	places := map[string]string{}
	for _, doc := range documents {
		unnamed := doc.Object == nil && !doc.isFile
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

func sortedKeyUnion[V any](a, b map[string]V) []string {
	return lists.SortedUnique(slices.AppendSeq(slices.Collect(maps.Keys(a)), maps.Keys(b)))
}

func diffDigests(caseName string, pinned, head map[string]string) []Change {
	var out []Change
	for _, label := range sortedKeyUnion(pinned, head) {
		oldDigest, inPinned := pinned[label]
		newDigest, inHead := head[label]
		switch {
		case !inPinned:
			out = append(out, Change{Case: caseName, Document: label, Kind: Added})
		case !inHead:
			out = append(out, Change{Case: caseName, Document: label, Kind: Removed})
		case oldDigest != newDigest:
			out = append(out, Change{Case: caseName, Document: label, Kind: Changed})
		}
	}
	return out
}

package render

import (
	"strconv"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// ChangesSince lists how the rendered output s differs from an earlier one. If base has its documents, each change
// is a field, such as /spec/hostname of NodeConfig/worker. A base from a RenderPin file has only a digest of
// each document, so each change is then a whole document.
func (s *Side) ChangesSince(base *Side) []Change {
	changes := s.changesSince(base, withValues)
	setSources(changes, base.Outputs, s.Outputs)
	return changes
}

func (s *Side) changesSince(base *Side, level detailLevel) []Change {
	if base.Digests.Documents == nil {
		return nil // the pin has one fingerprint for everything, which does not show what changed
	}

	var out []Change
	for _, caseName := range lists.SortedKeyUnion(base.Digests.Documents, s.Digests.Documents) {
		out = append(out, s.changesOfCase(caseName, base, level)...)
	}
	return out
}

// changesOfCase compares what the two sides render for one set of inputs.
func (s *Side) changesOfCase(caseName string, base *Side, level detailLevel) []Change {
	oldDigests, newDigests := base.Digests.Documents[caseName], s.Digests.Documents[caseName]
	oldDocuments, newDocuments := documentsOfCase(base.Outputs, caseName), documentsOfCase(s.Outputs, caseName)

	var changes []Change
	if base.hasOnlyDigests() {
		// Documents without a name are pinned by position, so leave out those that only moved.
		before, after := realign(oldDigests, newDigests, newDocuments)
		changes = diffDigests(caseName, before, after)
	} else {
		changes = diffDocuments(caseName, oldDocuments, newDocuments, level)
	}

	// If documents without a name were only reordered, that is still a change of the fingerprint.
	if len(changes) == 0 {
		changes = diffDigests(caseName, oldDigests, newDigests)
	}
	setChangeFiles(changes, oldDocuments, newDocuments)
	return changes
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
		if !doc.isUnnamed() || doc.File == "" {
			continue
		}
		places[doc.Label] = doc.File
		if perFile[doc.File] > 1 {
			places[doc.Label] += ":" + strconv.Itoa(doc.Line)
		}
	}
	return places
}

func diffDigests(caseName string, pinned, head map[string]string) []Change {
	var out []Change
	for _, label := range lists.SortedKeyUnion(pinned, head) {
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

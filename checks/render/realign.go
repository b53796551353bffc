package render

import (
	"cmp"
	"crypto/sha256"
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// A pin (the stored digests of accepted output) knows a document without metadata only by its position,
// as in a Talos configuration. Inserting one document therefore seems to change all that follow:
//
//	pin          #0 A   #1 B   #2 C
//	new output   #0 A   #1 X   #2 B   #3 C
//
// This file recognizes B and C by their content, so that the report names only X.

// realign takes the digests of the pin and of the new output, by labels such as "#3". It returns both
// without the documents that only moved, and with the same label for both versions of a changed document.
func realign(pinned, head map[string]string, documents []Content) (before, after map[string]string) {
	match := matchByContent(pinned, lists.Filter(documents, Content.isUnnamed))
	after = maps.Clone(head)
	for _, label := range match.unchangedLabels {
		delete(after, label)
	}

	before = map[string]string{}
	for _, doc := range match.changed {
		// A kind and name tell the user more than a position, unless another document has them too.
		label := cmp.Or(doc.kindAndName(), doc.Label)
		if _, taken := after[label]; taken {
			label = doc.Label
		}
		delete(after, doc.Label)
		after[label] = head[doc.Label]

		// If the pin has an unmatched document in its place, the document was edited. Otherwise it is new.
		if digest, ok := match.restOfPin[doc.labelInPin]; ok {
			before[label] = digest
			delete(match.restOfPin, doc.labelInPin)
		}
	}
	maps.Copy(before, match.restOfPin)
	return before, after
}

// contentMatch divides the new documents by whether the pin has their content.
type contentMatch struct {
	unchangedLabels []string          // #0, #2 and #3 in the example
	changed         []changedDocument // X
	// restOfPin has the pinned digests, by label, that none of the documents matched.
	restOfPin map[string]string
}

// changedDocument is a document whose content the pin does not have.
type changedDocument struct {
	Content
	// labelInPin is the position at which the pin would have its old version.
	labelInPin string
}

func matchByContent(pinned map[string]string, documents []Content) contentMatch {
	match := contentMatch{restOfPin: maps.Clone(pinned)}
	shift := 0 // from the new position to the pinned one, at the last match: -1 after B
	for _, doc := range documents {
		index, _ := strconv.Atoi(strings.TrimPrefix(doc.Label, "#"))
		pinnedIndex, found := findPinned(match.restOfPin, doc, index+shift)
		if !found {
			match.changed = append(match.changed, changedDocument{Content: doc, labelInPin: positionLabel(index + shift)})
			continue
		}
		shift = pinnedIndex - index
		delete(match.restOfPin, positionLabel(pinnedIndex))
		match.unchangedLabels = append(match.unchangedLabels, doc.Label)
	}
	return match
}

// maxShift bounds how far from its expected position a document is looked for in a pin.
const maxShift = 20

// findPinned returns the position nearest to expected at which the pin has the same content. A digest
// covers the document's position, so it is computed again for each candidate.
func findPinned(pinned map[string]string, doc Content, expected int) (int, bool) {
	for distance := range maxShift {
		for _, index := range slices.Compact([]int{expected - distance, expected + distance}) {
			if want, ok := pinned[positionLabel(index)]; ok {
				digest := sha256.New()
				doc.identity = positionIdentity(index)
				doc.writeCanonical(digest)
				if formatDigest(digest) == want {
					return index, true
				}
			}
		}
	}
	return 0, false
}

func positionLabel(index int) string { return "#" + strconv.Itoa(index) }

func positionIdentity(index int) string { return fmt.Sprintf("#%08d", index) }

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

// changedDocument is a document whose content the pin does not have.
type changedDocument struct {
	Content
	// labelInPin is the position at which the pin would have its old version.
	labelInPin string
}

// realign takes the digests of the pin and of the new output, by labels such as "#3". It returns both
// without the documents that only moved, and with the same label for both versions of a changed document.
func realign(pinned, head map[string]string, documents []Content) (before, after map[string]string) {
	unmatched := maps.Clone(pinned)
	after = maps.Clone(head)

	// Drop the documents that the pin has at a nearby position, and track how far positions have shifted.
	var changedDocuments []changedDocument
	shift := 0
	for _, doc := range lists.Filter(documents, Content.isUnnamed) {
		index, _ := strconv.Atoi(strings.TrimPrefix(doc.Label, "#"))
		if pinnedIndex, found := findPinned(unmatched, doc, index+shift); found {
			shift = pinnedIndex - index
			delete(unmatched, positionLabel(pinnedIndex))
			delete(after, doc.Label)
			continue
		}
		changedDocuments = append(changedDocuments, changedDocument{Content: doc, labelInPin: positionLabel(index + shift)})
	}

	// Give each changed document a readable label, and pair it with the pin's digest at its expected
	// position.
	before = map[string]string{}
	for _, doc := range changedDocuments {
		label := cmp.Or(doc.kindAndName(), doc.Label)
		if _, taken := after[label]; taken {
			label = doc.Label
		}
		delete(after, doc.Label)
		after[label] = head[doc.Label]
		if digest, ok := unmatched[doc.labelInPin]; ok {
			before[label] = digest
			delete(unmatched, doc.labelInPin)
		}
	}
	maps.Copy(before, unmatched)
	return before, after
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

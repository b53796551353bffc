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
	for _, doc := range withLikelyOrigins(match.changed, match.restOfPin) {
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
	// unchangedBefore counts the unchanged documents above it, and so is equal for adjacent changed documents.
	unchangedBefore int
}

// withLikelyOrigins decides which of several adjacent documents were edited, if the pin has fewer in their place.
// Digests cannot show that. But a document without a kind is usually the main one of its file, so it is
// likelier to be old than one that accompanies it:
//
//	pin          #0 control plane   #1 worker
//	new output   #0 control plane   #1 HostnameConfig   #2 worker   #3 HostnameConfig
func withLikelyOrigins(changed []changedDocument, restOfPin map[string]string) []changedDocument {
	var out []changedDocument
	for _, adjacent := range lists.GroupBy(changed, func(doc changedDocument) int { return doc.unchangedBefore }) {
		labels := lists.Map(adjacent, func(doc changedDocument) string { return doc.labelInPin })
		labels = matchingFirst(labels, func(label string) bool { return restOfPin[label] != "" })
		for i, doc := range matchingFirst(adjacent, func(doc changedDocument) bool { return doc.kindAndName() == "" }) {
			doc.labelInPin = labels[i]
			out = append(out, doc)
		}
	}
	return out
}

// matchingFirst moves the matching items to the front, and otherwise keeps the order.
func matchingFirst[T any](items []T, matches func(T) bool) []T {
	return slices.Concat(lists.Filter(items, matches), slices.DeleteFunc(slices.Clone(items), matches))
}

func matchByContent(pinned map[string]string, documents []Content) contentMatch {
	match := contentMatch{restOfPin: maps.Clone(pinned)}
	shift := 0 // from the new position to the pinned one, at the last match: -1 after B
	for _, doc := range documents {
		index, _ := strconv.Atoi(strings.TrimPrefix(doc.Label, "#"))
		pinnedIndex, found := findPinned(match.restOfPin, doc, index+shift)
		if !found {
			match.changed = append(match.changed, changedDocument{
				Content: doc, labelInPin: positionLabel(index + shift), unchangedBefore: len(match.unchangedLabels),
			})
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

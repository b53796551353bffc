// Package docsize refuses YAML and JSON with too many keys before it is parsed. A parsed key takes
// about fifty times the memory of its text, so a limit on bytes alone is not enough.
package docsize

import (
	"bytes"
	"fmt"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/tree"
)

// MaxEntries is the number of keys and list items that one object may have, at all depths together.
// An API server stores at most 1.5 MB, and the largest CRDs have about 30,000. Comparing two
// objects at the limit must fit into 512 MB.
const MaxEntries = 200_000

// TooLargeError is the error for a document that has more than MaxEntries entries.
type TooLargeError struct {
	// Line is where the object or document begins, counted from 1.
	Line int
}

func (e *TooLargeError) Error() string {
	return fmt.Sprintf("more than %d keys and list items in one object, far more than an API server stores: split it, or leave the file out", MaxEntries)
}

// Unwrap lets errors.Is match tree.ErrLimit.
func (e *TooLargeError) Unwrap() error { return tree.ErrLimit }

// CheckObjects returns a *TooLargeError if a Kubernetes object exceeds MaxEntries. Each item of a List
// counts as an object of its own. Documents without a kind are not checked.
func CheckObjects(text []byte) error {
	return check(text, MaxEntries, func(doc *document) bool { return doc.kind != nil })
}

// Check is like CheckObjects, but also checks documents without a kind.
func Check(text []byte) error {
	return check(text, MaxEntries, func(*document) bool { return true })
}

func check(text []byte, limit int, shouldCheck func(*document) bool) error {
	const minEntryBytes = 2
	if len(text) <= minEntryBytes*limit {
		return nil
	}

	s := &scanner{text: text}
	for s.pos < len(text) {
		doc := s.scanDocument()
		if !shouldCheck(doc) {
			continue
		}
		if largest := doc.largestObject(); largest.entries > limit {
			return &TooLargeError{Line: 1 + bytes.Count(text[:largest.start], []byte("\n"))}
		}
	}
	return nil
}

// extent is a part of the text: its byte offset, and the number of its keys and list items.
type extent struct{ start, entries int }

// document holds the counts that the scanner took of one YAML or JSON document.
type document struct {
	whole extent
	// kind is nil unless the document has that key.
	kind               []byte
	currentTopLevelKey []byte
	// currentItem and largestItem are elements of the top-level list "items".
	currentItem extent
	largestItem extent

	entriesInItems int
}

func (doc *document) isInItems() bool { return string(doc.currentTopLevelKey) == "items" }

func (doc *document) countEntry() {
	doc.whole.entries++
	if !doc.isInItems() {
		return
	}

	doc.entriesInItems++
	doc.currentItem.entries++
	if doc.currentItem.entries > doc.largestItem.entries {
		doc.largestItem = doc.currentItem
	}
}

func (doc *document) largestObject() extent {
	if !bytes.HasSuffix(doc.kind, []byte("List")) {
		return doc.whole
	}

	outsideItems := extent{start: doc.whole.start, entries: doc.whole.entries - doc.entriesInItems}
	if outsideItems.entries > doc.largestItem.entries {
		return outsideItems
	}
	return doc.largestItem
}

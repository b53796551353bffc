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

// TooLarge is the error about a text that exceeds MaxEntries.
type TooLarge struct {
	// Line is where the object or document begins, counted from 1.
	Line int
}

func (e *TooLarge) Error() string {
	return fmt.Sprintf("more than %d keys and list items in one object, far more than an API server stores: split it, or leave the file out", MaxEntries)
}

// Unwrap makes it a tree.ErrLimit.
func (e *TooLarge) Unwrap() error { return tree.ErrLimit }

// CheckObjects returns a *TooLarge if a Kubernetes object exceeds the limit. Each item of a List
// is an object of its own. Other documents pass, for a caller that has a cheap way to read them.
func CheckObjects(text []byte) error {
	return check(text, MaxEntries, func(d *document) bool { return d.kind != nil })
}

// Check is CheckObjects with the same limit on any other document.
func Check(text []byte) error {
	return check(text, MaxEntries, func(*document) bool { return true })
}

func check(text []byte, limit int, applies func(*document) bool) error {
	const minEntryBytes = 2
	if len(text) <= minEntryBytes*limit {
		return nil
	}

	s := &scanner{text: text}
	for s.pos < len(text) {
		d := s.document()
		if !applies(d) {
			continue
		}
		if largest := d.largestObject(); largest.entries > limit {
			return &TooLarge{Line: 1 + bytes.Count(text[:largest.start], []byte("\n"))}
		}
	}
	return nil
}

// extent is a part of the text with the number of its keys and list items.
type extent struct{ start, entries int }

// document is what the scanner found out about one.
type document struct {
	whole extent
	// kind is nil unless the document has that key.
	kind []byte
	// key is the latest key of the top level.
	key []byte
	// item is the current one of the key "items", and largestItem the largest so far.
	item, largestItem extent
	// inItems counts the entries of all items.
	inItems int
}

func (d *document) withinItems() bool { return string(d.key) == "items" }

func (d *document) count() {
	d.whole.entries++
	if !d.withinItems() {
		return
	}
	d.inItems++
	d.item.entries++
	if d.item.entries > d.largestItem.entries {
		d.largestItem = d.item
	}
}

func (d *document) largestObject() extent {
	if !bytes.HasSuffix(d.kind, []byte("List")) {
		return d.whole
	}
	frame := extent{start: d.whole.start, entries: d.whole.entries - d.inItems}
	if frame.entries > d.largestItem.entries {
		return frame
	}
	return d.largestItem
}

package jsonscan

import (
	"bytes"
	"encoding/json"
	"encoding/json/jsontext"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/tree"
)

// readValue adds the next value or key to the tree being built.
func (r *Reader) readValue(depth int) error {
	if depth > r.maxDepth {
		return r.errorAt(r.nextValue(), tree.TooDeep(r.maxDepth))
	}
	switch r.decoder.PeekKind() {
	case jsontext.KindBeginObject:
		return r.readCollection(tree.Map, func(self int) error { return r.readField(self, depth+1) })
	case jsontext.KindBeginArray:
		return r.readCollection(tree.List, func(int) error { return r.readValue(depth + 1) })
	default:
		return r.readScalar()
	}
}

// readCollection reads a map or list with its brackets. readEntry gets the index of its node.
func (r *Reader) readCollection(kind tree.Kind, readEntry func(self int) error) error {
	if _, err := r.decoder.ReadToken(); err != nil {
		return r.syntaxError(err)
	}
	self := r.Open(kind, r.offset()-1, tree.Flow)
	for next := r.decoder.PeekKind(); next != jsontext.KindEndObject && next != jsontext.KindEndArray; next = r.decoder.PeekKind() {
		if err := readEntry(self); err != nil {
			return err
		}
	}
	r.Close(self)

	if _, err := r.decoder.ReadToken(); err != nil {
		return r.syntaxError(err)
	}
	return nil
}

// readField reads a key and its value, which are at that depth.
func (r *Reader) readField(mapNode, depth int) error {
	keyStart := r.offset()
	if err := r.readValue(depth); err != nil {
		return err
	}
	r.mayRepeatKeys = r.mayRepeatKeys || !r.Fresh(mapNode, r.data) // Fresh: the key is certainly new in this map

	const topLevel = 2
	mayDropItems := depth == topLevel && r.drop != nil && string(r.data[r.valueAfter(keyStart):r.offset()]) == `"items"`
	if mayDropItems && r.decoder.PeekKind() == jsontext.KindBeginArray {
		return r.readCollection(tree.List, func(int) error { return r.readOrDropItem(depth + 1) })
	}
	return r.readValue(depth)
}

func (r *Reader) readOrDropItem(depth int) error {
	start := r.nextValue()
	if _, unwanted := r.skippable(start); !unwanted {
		return r.readValue(depth)
	}
	if _, err := r.decoder.ReadValue(); err != nil {
		return r.syntaxError(err)
	}
	r.Cut(start, r.offset())
	r.droppedItems++
	return nil
}

// readScalar adds a reference into the text, so that a number keeps its digits. A string with escapes is
// stored decoded, and its text is cut out.
func (r *Reader) readScalar() error {
	raw, err := r.decoder.ReadValue()
	if err != nil {
		return r.syntaxError(err)
	}
	start := r.offset() - len(raw)

	switch {
	case raw.Kind() != jsontext.KindString:
		r.Scalar(start, len(raw), 0)
	case bytes.IndexByte(raw, '\\') < 0:
		r.Scalar(start, len(raw)-len(`""`), tree.Double)
	default:
		var text string
		if err := json.Unmarshal(raw, &text); err != nil {
			return r.errorAt(start, errUnexpectedCharacter)
		}
		r.Aside(start, text, tree.Double)
		r.Cut(start+1, r.offset())
	}
	return nil
}

// offset is where the last token ends.
func (r *Reader) offset() int { return int(r.decoder.InputOffset()) }

// nextValue returns the offset of the value that the decoder reads next.
func (r *Reader) nextValue() int { return r.valueAfter(r.offset()) }

func (r *Reader) valueAfter(tokenEnd int) int {
	return len(r.data) - len(bytes.TrimLeft(r.data[tokenEnd:], " \t\r\n,:"))
}

package workload

import (
	"bufio"
	"bytes"
	"errors"
	"io"
	"regexp"
)

// batchSize is how much text of items is parsed at once.
const batchSize = 1 << 20

// The nesting depth of the array of items: in a List, and in a bare array.
const (
	listDepth  = 2
	arrayDepth = 1
)

var itemsKey = regexp.MustCompile(`"items"\s*:\s*$`)

// jsonSplitter extracts the items of JSON lists in batches, so that a whole list is never in memory. It
// tracks only strings and brackets, and the ordinary parser validates each batch. encoding/json would
// be much slower.
//
//	input     {"items": [A, B, C], "kind": "List"}
//	batches   [A, B] and [C], if A and B together exceed batchSize
//	document  {"items": [], "kind": "List"}
type jsonSplitter struct {
	dump *dumpReader
	line int

	itemDepth int // listDepth or arrayDepth
	depth     int // the number of open brackets
	inString  bool
	escaped   bool

	// document is the text around the items.
	document     []byte
	documentLine int
	// batch is an array that is not closed yet. It is empty outside the items of a list.
	batch     []byte
	batchLine int
}

func (d *dumpReader) readJSON(in *bufio.Reader, firstLine, itemDepth int) error {
	s := &jsonSplitter{dump: d, line: firstLine, documentLine: firstLine, itemDepth: itemDepth}
	chunk := make([]byte, 1<<16)
	for {
		n, readErr := in.Read(chunk)
		if err := s.scan(chunk[:n]); err != nil {
			return err
		}

		switch {
		case len(s.document)+len(s.batch) > maxBufferedBytes:
			return d.errorAt(s.line, tooLarge)
		case readErr == nil: // read the next chunk
		case !errors.Is(readErr, io.EOF):
			return readErr
		case s.depth > 0:
			return d.errorAt(s.line, "the JSON is cut off or invalid")
		default:
			return d.addDocuments(s.document, s.documentLine)
		}
	}
}

// scan buffers a chunk, and handles the brackets and commas that are not inside an item.
func (s *jsonSplitter) scan(chunk []byte) error {
	copiedUpTo := 0
	for i, char := range chunk {
		if s.inString {
			s.inString = s.escaped || char != '"'
			s.escaped = !s.escaped && char == '\\'
			continue
		}

		depthBefore := s.depth
		switch char {
		case '"':
			s.inString = true
			continue
		case '{', '[':
			s.depth++
		case '}', ']':
			s.depth--
		case ',': // may end an item
		default:
			continue
		}
		if depthBefore > s.itemDepth { // It is inside an item.
			continue
		}

		s.buffer(chunk[copiedUpTo:i])
		copiedUpTo = i + 1
		if err := s.handlePunctuation(char); err != nil {
			return err
		}
	}
	s.buffer(chunk[copiedUpTo:])
	return nil
}

func (s *jsonSplitter) buffer(text []byte) {
	s.line += bytes.Count(text, []byte("\n"))
	if s.inItems() {
		s.batch = append(s.batch, text...)
	} else {
		s.document = append(s.document, text...)
	}
}

func (s *jsonSplitter) inItems() bool { return len(s.batch) > 0 }

// handlePunctuation starts or ends a batch, or ends the document, at a bracket or comma that is not
// inside an item.
func (s *jsonSplitter) handlePunctuation(char byte) error {
	switch {
	case char == '[' && s.opensItems():
		s.document = append(s.document, "[]"...)
		s.beginBatch()
		return nil
	case char == ']' && s.inItems():
		return s.endBatch()
	case char == ',' && len(s.batch) > batchSize:
		err := s.endBatch()
		s.beginBatch()
		return err
	}

	s.buffer([]byte{char})
	if s.depth > 0 {
		return nil
	}
	return s.endDocument()
}

// endDocument parses what is left of a top-level value. Another one may follow it.
func (s *jsonSplitter) endDocument() error {
	err := s.dump.addDocuments(s.document, s.documentLine)
	s.document = s.document[:0]
	s.documentLine = s.line
	return err
}

// opensItems reports whether the bracket that was just opened begins a document's items.
func (s *jsonSplitter) opensItems() bool {
	const lookBack = 64
	if s.depth != s.itemDepth {
		return false
	}
	return s.depth == arrayDepth || itemsKey.Match(s.document[max(0, len(s.document)-lookBack):])
}

func (s *jsonSplitter) beginBatch() {
	s.batch = append(s.batch, '[')
	s.batchLine = s.line
}

func (s *jsonSplitter) endBatch() error {
	s.batch = append(s.batch, ']')
	documents, err := s.dump.parse(s.batch, s.batchLine)
	s.batch = s.batch[:0]
	if err != nil {
		return err
	}

	for _, document := range documents {
		for _, item := range document.Items() {
			if err := s.dump.addItem(item); err != nil {
				return s.dump.errorAt(s.batchLine+item.Line()-1, err.Error())
			}
		}
	}
	return nil
}

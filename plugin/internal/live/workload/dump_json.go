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
type jsonSplitter struct {
	dump *dumpReader
	line int

	itemDepth int
	depth     int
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
	c := &jsonSplitter{dump: d, line: firstLine, documentLine: firstLine, itemDepth: itemDepth}
	chunk := make([]byte, 1<<16)
	for {
		n, readErr := in.Read(chunk)
		if err := c.scan(chunk[:n]); err != nil {
			return err
		}

		switch {
		case len(c.document)+len(c.batch) > maxPieceSize:
			return d.errorAt(c.line, tooLarge)
		case readErr == nil: // read the next chunk
		case !errors.Is(readErr, io.EOF):
			return readErr
		case c.depth > 0:
			return d.errorAt(c.line, "the JSON is cut off or invalid")
		default:
			return d.addDocuments(c.document, c.documentLine)
		}
	}
}

// scan buffers a chunk, and handles the brackets and commas that are outside the items.
func (c *jsonSplitter) scan(chunk []byte) error {
	buffered := 0
	for i, char := range chunk {
		if c.inString {
			c.inString = c.escaped || char != '"'
			c.escaped = !c.escaped && char == '\\'
			continue
		}

		depthBefore := c.depth
		switch char {
		case '"':
			c.inString = true
			continue
		case '{', '[':
			c.depth++
		case '}', ']':
			c.depth--
		case ',': // may end an item
		default:
			continue
		}
		if depthBefore > c.itemDepth {
			continue
		}

		c.buffer(chunk[buffered:i])
		buffered = i + 1
		if err := c.handlePunctuation(char); err != nil {
			return err
		}
	}
	c.buffer(chunk[buffered:])
	return nil
}

func (c *jsonSplitter) buffer(text []byte) {
	c.line += bytes.Count(text, []byte("\n"))
	if len(c.batch) > 0 {
		c.batch = append(c.batch, text...)
	} else {
		c.document = append(c.document, text...)
	}
}

// handlePunctuation starts or ends a batch, or ends the document, at a bracket or comma outside the
// items.
func (c *jsonSplitter) handlePunctuation(char byte) error {
	switch {
	case char == '[' && c.atItems():
		c.document = append(c.document, "[]"...)
		c.beginBatch()
		return nil
	case char == ']' && len(c.batch) > 0:
		return c.endBatch()
	case char == ',' && len(c.batch) > batchSize:
		err := c.endBatch()
		c.beginBatch()
		return err
	}

	c.buffer([]byte{char})
	if c.depth > 0 {
		return nil
	}
	err := c.dump.addDocuments(c.document, c.documentLine)
	c.document = c.document[:0]
	c.documentLine = c.line
	return err
}

// atItems reports whether the bracket that was just opened begins a document's items.
func (c *jsonSplitter) atItems() bool {
	const lookBack = 64
	if c.depth != c.itemDepth {
		return false
	}
	return c.depth == arrayDepth || itemsKey.Match(c.document[max(0, len(c.document)-lookBack):])
}

func (c *jsonSplitter) beginBatch() {
	c.batch = append(c.batch, '[')
	c.batchLine = c.line
}

func (c *jsonSplitter) endBatch() error {
	c.batch = append(c.batch, ']')
	documents, err := c.dump.parse(c.batch, c.batchLine)
	c.batch = c.batch[:0]
	if err != nil {
		return err
	}

	for _, document := range documents {
		for _, item := range document.Items() {
			if err := c.dump.addItem(item); err != nil {
				return c.dump.errorAt(c.batchLine+item.Line()-1, err.Error())
			}
		}
	}
	return nil
}

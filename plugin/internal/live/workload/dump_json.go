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

// The depth between the items of a list, and of a bare array.
const (
	listDepth  = 2
	arrayDepth = 1
)

var itemsKey = regexp.MustCompile(`"items"\s*:\s*$`)

// jsonCutter takes the items out of lists, in batches. It only follows strings and brackets;
// the ordinary parser checks every piece. encoding/json would cost more than all the rest.
type jsonCutter struct {
	dump *dump
	line int

	itemDepth int
	depth     int
	inString  bool
	escaped   bool

	document     []byte
	documentLine int
	// batch is an array that is not closed yet. It is empty outside the items of a list.
	batch     []byte
	batchLine int
}

func (d *dump) readJSON(in *bufio.Reader, firstLine, itemDepth int) error {
	c := &jsonCutter{dump: d, line: firstLine, documentLine: firstLine, itemDepth: itemDepth}
	chunk := make([]byte, 1<<16)
	for {
		n, readErr := in.Read(chunk)
		if err := c.take(chunk[:n]); err != nil {
			return err
		}

		switch {
		case len(c.document)+len(c.batch) > maxPiece:
			return d.fault(c.line, tooLarge)
		case readErr == nil:
		case !errors.Is(readErr, io.EOF):
			return readErr
		case c.depth > 0:
			return d.fault(c.line, "the JSON is cut off or invalid")
		default:
			return d.addDocuments(c.document, c.documentLine)
		}
	}
}

func (c *jsonCutter) take(chunk []byte) error {
	kept := 0
	for i, char := range chunk {
		if c.inString {
			c.inString = c.escaped || char != '"'
			c.escaped = !c.escaped && char == '\\'
			continue
		}

		outer := c.depth
		switch char {
		case '"':
			c.inString = true
			continue
		case '{', '[':
			c.depth++
		case '}', ']':
			c.depth--
		case ',':
		default:
			continue
		}
		if outer > c.itemDepth {
			continue
		}

		c.keep(chunk[kept:i])
		kept = i + 1
		if err := c.punctuation(char); err != nil {
			return err
		}
	}
	c.keep(chunk[kept:])
	return nil
}

func (c *jsonCutter) keep(text []byte) {
	c.line += bytes.Count(text, []byte("\n"))
	if len(c.batch) > 0 {
		c.batch = append(c.batch, text...)
	} else {
		c.document = append(c.document, text...)
	}
}

// punctuation takes a bracket or comma that is not inside an item.
func (c *jsonCutter) punctuation(char byte) error {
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

	c.keep([]byte{char})
	if c.depth > 0 {
		return nil
	}
	err := c.dump.addDocuments(c.document, c.documentLine)
	c.document = c.document[:0]
	c.documentLine = c.line
	return err
}

// atItems reports whether the bracket that was just opened is that of a document's items.
func (c *jsonCutter) atItems() bool {
	const lookBack = 64
	if c.depth != c.itemDepth {
		return false
	}
	return c.depth == arrayDepth || itemsKey.Match(c.document[max(0, len(c.document)-lookBack):])
}

func (c *jsonCutter) beginBatch() {
	c.batch = append(c.batch, '[')
	c.batchLine = c.line
}

func (c *jsonCutter) endBatch() error {
	c.batch = append(c.batch, ']')
	documents, err := c.dump.parse(c.batch, c.batchLine)
	c.batch = c.batch[:0]
	if err != nil {
		return err
	}

	for _, document := range documents {
		for _, item := range document.Items() {
			if err := c.dump.addItem(item); err != nil {
				return c.dump.fault(c.batchLine+item.Line()-1, err.Error())
			}
		}
	}
	return nil
}

package workload

import (
	"bufio"
	"bytes"
	"errors"
	"io"
	"regexp"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/tree"
)

var yamlAnchor = regexp.MustCompile(`&[\w-]+(\s|$)`)

// yamlSplitter extracts the items of block-style YAML lists one by one, so that a whole list is never
// in memory. An item that cannot be parsed alone stays in the document, which is parsed at its end.
type yamlSplitter struct {
	dump    *dumpReader
	scanner *tree.Scanner

	// document has an empty line for each extracted line, so that errors have the right line number.
	document     []byte
	documentLine int

	inItems    bool
	item       []byte
	itemLine   int
	dashColumn int
}

func (d *dumpReader) readYAML(in *bufio.Reader, firstLine int) error {
	c := &yamlSplitter{dump: d, scanner: tree.NewScanner(), documentLine: firstLine}

	var line []byte
	number := firstLine
	for {
		part, continues, err := in.ReadLine()
		if errors.Is(err, io.EOF) && len(line) == 0 {
			break
		}
		if err != nil && !errors.Is(err, io.EOF) {
			return err
		}

		line = append(line, part...)
		if len(c.document)+len(c.item)+len(line) > maxPieceSize {
			return d.errorAt(number, tooLarge)
		}
		if continues {
			continue
		}

		if err := c.addLine(line, number); err != nil {
			return err
		}
		line = line[:0]
		number++
	}

	if err := c.endItem(); err != nil {
		return err
	}
	return c.endDocument()
}

func (c *yamlSplitter) addLine(line []byte, number int) error {
	content := bytes.TrimLeft(line, " ")
	indent := len(line) - len(content)
	blank := len(content) == 0 || content[0] == '#'

	if continues := blank || indent > c.dashColumn; continues && len(c.item) > 0 {
		c.item = appendLine(c.item, line)
		return nil
	}
	if err := c.endItem(); err != nil {
		return err
	}

	if c.inItems && bytes.HasPrefix(content, []byte("- ")) {
		c.item = appendLine(c.item, line)
		c.itemLine = number
		c.dashColumn = indent
		return nil
	}

	if !blank {
		c.inItems = string(line) == "items:"
	}
	if string(line) == "---" {
		err := c.endDocument()
		c.document = c.document[:0]
		c.documentLine = number + 1
		return err
	}
	c.document = appendLine(c.document, line)
	return nil
}

func appendLine(text, line []byte) []byte { return append(append(text, line...), '\n') }

func (c *yamlSplitter) endItem() error {
	text := c.item
	c.item = c.item[:0]
	if len(text) == 0 {
		return nil
	}

	item, alone := c.parseItem(text)
	if !alone {
		c.document = append(c.document, text...)
		return nil
	}

	for range bytes.Count(text, []byte("\n")) {
		c.document = append(c.document, '\n')
	}
	if err := c.dump.addItem(item); err != nil {
		return c.dump.errorAt(c.itemLine, err.Error())
	}
	return nil
}

// parseItem parses one item, with the fast scanner if possible. alone is false if it needs the rest of
// the document.
func (c *yamlSplitter) parseItem(text []byte) (item model.Value, alone bool) {
	options := tree.Options{Begin: c.dashColumn + len("- "), Depth: tree.DefaultBounds.Depth}
	if t, plain := c.scanner.Scan(text, options); plain {
		return model.ValueOf(t), true
	}
	if yamlAnchor.Match(text) {
		return model.Value{}, false // a later item may refer to it
	}

	// kubectl wraps long container arguments, which only the slow parser can read. Containers are not
	// needed, so retry without them.
	if t, plain := c.scanner.Scan(withoutContainers(text, options.Begin+len("  ")), options); plain {
		return model.ValueOf(t), true
	}

	documents, err := c.dump.parse(text, c.itemLine)
	if err != nil || len(documents) != 1 {
		return model.Value{}, false
	}
	items := documents[0].Items()
	if len(items) != 1 {
		return model.Value{}, false
	}
	return items[0], true
}

// withoutContainers drops containers and initContainers from an object whose spec keys are at the given
// column.
func withoutContainers(text []byte, column int) []byte {
	var kept []byte
	dropping := false
	for line := range bytes.Lines(text) {
		content := bytes.TrimLeft(line, " ")
		switch indent := len(line) - len(content); {
		case content[0] == '\n', content[0] == '#': // belongs to the current key
		case indent < column:
			dropping = false
		case indent == column && content[0] != '-':
			dropping = string(content) == "containers:\n" || string(content) == "initContainers:\n"
		}

		if !dropping {
			kept = append(kept, line...)
		}
	}
	return kept
}

func (c *yamlSplitter) endDocument() error {
	t, plain := c.scanner.Scan(c.document, tree.Options{Depth: tree.DefaultBounds.Depth})
	if !plain {
		return c.dump.addDocuments(c.document, c.documentLine)
	}
	if err := c.dump.addDocument(model.ValueOf(t)); err != nil {
		return c.dump.errorAt(c.documentLine, err.Error())
	}
	return nil
}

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

// yamlSplitter reads the output of `kubectl get -o yaml` one item at a time, so that a whole list is never
// in memory. It sorts the lines into two buffers by their indentation:
//
//	items:          document
//	- kind: Pod     item
//	  metadata: {}  item, which is parsed when the next line shows that it has ended
//	kind: List      document, which is parsed at "---" or at the end of the file
//
// An item that cannot be parsed alone, such as one with a YAML alias, is put back into the document.
type yamlSplitter struct {
	dump *dumpReader
	// fastParser handles only simple YAML. dump.parse is the fallback for what it declines.
	fastParser *tree.Scanner

	// document has an empty line for each extracted line, so that errors have the right line number.
	document     []byte
	documentLine int

	inItems    bool   // true in the list below "items:"
	item       []byte // empty outside an item
	itemLine   int
	dashColumn int // the indentation of the "- " that began the item
}

func (d *dumpReader) readYAML(in *bufio.Reader, firstLine int) error {
	s := &yamlSplitter{dump: d, fastParser: tree.NewScanner(), documentLine: firstLine}

	var line []byte
	number := firstLine
	for {
		part, isPartialLine, err := in.ReadLine()
		if errors.Is(err, io.EOF) && len(line) == 0 {
			break
		}
		if err != nil && !errors.Is(err, io.EOF) {
			return err
		}

		line = append(line, part...)
		if len(s.document)+len(s.item)+len(line) > maxBufferedBytes {
			return d.errorAt(number, tooLarge)
		}
		if isPartialLine {
			continue
		}

		if err := s.addLine(line, number); err != nil {
			return err
		}
		line = line[:0]
		number++
	}

	if err := s.endItem(); err != nil {
		return err
	}
	return s.endDocument()
}

func (s *yamlSplitter) addLine(line []byte, number int) error {
	content := bytes.TrimLeft(line, " ")
	indent := len(line) - len(content)
	blank := len(content) == 0 || content[0] == '#'

	continuesItem := len(s.item) > 0 && (blank || indent > s.dashColumn)
	if continuesItem {
		s.item = appendLine(s.item, line)
		return nil
	}
	if err := s.endItem(); err != nil {
		return err
	}

	if s.inItems && bytes.HasPrefix(content, []byte("- ")) {
		s.item = appendLine(s.item, line)
		s.itemLine = number
		s.dashColumn = indent
		return nil
	}

	if !blank {
		s.inItems = string(line) == "items:"
	}
	if string(line) == "---" {
		err := s.endDocument()
		s.document = s.document[:0]
		s.documentLine = number + 1
		return err
	}
	s.document = appendLine(s.document, line)
	return nil
}

func appendLine(text, line []byte) []byte { return append(append(text, line...), '\n') }

func (s *yamlSplitter) endItem() error {
	text := s.item
	s.item = s.item[:0]
	if len(text) == 0 {
		return nil
	}

	item, ok := s.parseItem(text)
	if !ok {
		s.document = append(s.document, text...)
		return nil
	}

	for range bytes.Count(text, []byte("\n")) {
		s.document = append(s.document, '\n')
	}
	if err := s.dump.addItem(item); err != nil {
		return s.dump.errorAt(s.itemLine, err.Error())
	}
	return nil
}

// parseItem parses one item. It returns false if the item must be parsed together with its document.
func (s *yamlSplitter) parseItem(text []byte) (item model.Value, ok bool) {
	options := tree.Options{Begin: s.dashColumn + len("- "), Depth: tree.DefaultBounds.Depth}
	if t, isSimple := s.fastParser.Scan(text, options); isSimple {
		return model.ValueOf(t), true
	}
	if yamlAnchor.Match(text) {
		return model.Value{}, false // a later item may refer to it
	}

	// kubectl wraps long container arguments, which only the slow parser can read. Containers are not
	// needed, so retry without them.
	specKeyColumn := options.Begin + len("  ")
	if t, isSimple := s.fastParser.Scan(withoutContainers(text, specKeyColumn), options); isSimple {
		return model.ValueOf(t), true
	}

	documents, err := s.dump.parse(text, s.itemLine)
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

func (s *yamlSplitter) endDocument() error {
	t, isSimple := s.fastParser.Scan(s.document, tree.Options{Depth: tree.DefaultBounds.Depth})
	if !isSimple {
		return s.dump.addDocuments(s.document, s.documentLine)
	}
	if err := s.dump.addDocument(model.ValueOf(t)); err != nil {
		return s.dump.errorAt(s.documentLine, err.Error())
	}
	return nil
}

package yamlscan

import (
	"bufio"
	"bytes"
	"errors"
	"io"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/tree"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/source/internal/input"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/source/internal/trim"
)

// Parse returns all documents of a text, or its first error.
func Parse(name string, text []byte) ([]Document, error) {
	return parser{limits: input.WithDefaults(input.Limits{})}.parseAll(name, bytes.NewReader(text))
}

func (p parser) parseAll(name string, text io.Reader) ([]Document, error) {
	s := newSplitter(text, p.limits.DocumentBytes)
	var out []Document
	for {
		c, err := s.next()
		if errors.Is(err, io.EOF) {
			return out, nil
		}
		if err != nil {
			return nil, s.wrapError(name, err)
		}
		if _, drop := scanTypeMeta(c.data, p.drop); drop {
			continue
		}
		trees, _, err := p.parse(c, name)
		if err != nil {
			return nil, err
		}
		out = append(out, trees...)
	}
}

// Scanner reads texts in memory, and keeps its buffers from one to the next. It is not safe for
// concurrent use.
type Scanner struct {
	in   *bufio.Reader
	scan *tree.Scanner
	// buffer is reused for each document. A parsed document has its own copy.
	buffer []byte

	limits input.Limits
}

// NewScanner returns a scanner that leaves out the fields that no rule reads.
func NewScanner(limits input.Limits) *Scanner {
	return &Scanner{in: bufio.NewReaderSize(nil, ReadSize), scan: tree.NewScanner(), limits: limits}
}

// Scan passes each document of a text to take. The text begins at the given line of its file; 0 means
// rendered text. A parse error goes to fail with the document's text, and Scan continues. If the text
// cannot be split into documents, fail gets the whole text, and Scan stops.
func (w *Scanner) Scan(name string, text []byte, line int, take func(Document), fail func(err error, text []byte)) {
	w.in.Reset(bytes.NewReader(text))
	s := newSplitter(w.in, w.limits.DocumentBytes)
	s.newBuffer = func() []byte { return w.buffer }
	p := parser{limits: w.limits, scan: w.scan, unusedFields: trim.Excess}

	for {
		c, err := s.next()
		if errors.Is(err, io.EOF) {
			return
		}
		if err != nil {
			fail(s.wrapError(name, err), text)
			return
		}

		w.buffer = c.data
		c.line += max(line-1, 0)
		c.rendered = line == 0
		docs, _, err := p.parse(c, name)
		if err != nil {
			fail(err, c.data)
		}
		for _, d := range docs {
			take(d)
		}
	}
}

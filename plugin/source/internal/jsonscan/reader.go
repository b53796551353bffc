// Package jsonscan parses JSON from files and API servers into trees with positions.
package jsonscan

import (
	"bytes"
	"encoding/json/jsontext"
	"errors"
	"io"
	"strings"
	"unicode/utf8"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/tree"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
)

// Reader parses a sequence of JSON values into trees. The YAML parser cannot do that, because it rejects
// escaped surrogate pairs.
type Reader struct {
	tree.Builder
	data []byte
	// pos is the offset between two documents. Within one, the decoder has the offset.
	pos      int
	decoder  jsontext.Decoder
	file     string
	maxDepth int
	// drop says that an object, or an item of a list, need not be parsed.
	drop                           func(apiVersion, kind string, text []byte) bool
	droppedDocuments, droppedItems int
	// line and column are where the data begins in the file. Rendered data has no positions.
	line, column  int
	rendered      bool
	mayRepeatKeys bool
}

// Options say where a text is from, and how much of it is wanted.
type Options struct {
	// File and Line are where the text begins.
	File string
	Line int
	// Rendered text has no lines in any file: its positions are zero.
	Rendered bool
	// Depth limits the nesting.
	Depth int
	// Drop reports whether an object need not be parsed. It is nil if all are wanted.
	Drop func(apiVersion, kind string, text []byte) bool
}

// NewReader starts at the first value of a text.
func NewReader(data []byte, o Options) *Reader {
	return &Reader{data: data, file: o.File, maxDepth: o.Depth, line: o.Line, column: 1, rendered: o.Rendered, drop: o.Drop}
}

// Dropped counts the documents that were left out so far.
func (r *Reader) Dropped() int { return r.droppedDocuments }

// DroppedItems counts the items of lists that were left out so far.
func (r *Reader) DroppedItems() int { return r.droppedItems }

// MayRepeatKeys reports whether a map of the latest value may have a duplicate key.
func (r *Reader) MayRepeatKeys() bool { return r.mayRepeatKeys }

// Next returns the next value, io.EOF after the last one.
func (r *Reader) Next() (*tree.Tree, error) {
	for {
		if r.pos = skipBlanks(r.data, r.pos); r.pos == len(r.data) {
			return nil, io.EOF
		}
		end, drop := r.skippable(r.pos)
		if !drop {
			return r.readDocument()
		}
		r.pos = end
		r.droppedDocuments++
	}
}

// readDocument reads one value. kubectl prints "kind" after "items", so unwanted items are dropped before
// it is known whether the value is a List. If it is not, they were ordinary data, and it is read again.
func (r *Reader) readDocument() (*tree.Tree, error) {
	// Forget the earlier values, or the positions of each would be counted from the first.
	r.line, r.column = r.position(r.pos)
	r.data, r.pos = r.data[r.pos:], 0

	droppedBefore := r.droppedItems
	t, err := r.readTree()
	if err != nil || r.droppedItems == droppedBefore || strings.HasSuffix(model.ValueOf(t).Get("kind").Text(), "List") {
		return t, err
	}

	drop := r.drop
	r.drop = nil
	t, err = r.readTree()
	r.drop = drop
	return t, err
}

// readTree parses the value at the start of the data.
func (r *Reader) readTree() (*tree.Tree, error) {
	r.Reset()
	r.mayRepeatKeys = false
	// The decoder reads a bytes.Buffer in place.
	r.decoder.Reset(bytes.NewBuffer(r.data), jsontext.AllowDuplicateNames(true), jsontext.AllowInvalidUTF8(true))
	if err := r.readValue(1); err != nil {
		return nil, err
	}
	r.pos = r.offset()

	if r.rendered {
		return r.Tree(r.data[:r.pos], 0, nil), nil
	}
	t := r.Tree(r.data[:r.pos], r.line, nil)
	tree.StartAtColumn(t, r.column)
	return t, nil
}

func (r *Reader) errorAt(offset int, problem error) error {
	line, column := r.position(offset)
	return &manifest.Error{Position: model.Position{File: r.file, Line: line, Column: column}, Problem: problem.Error(), Err: problem}
}

var (
	errEndsTooEarly        = errors.New("not valid JSON: it ends too early")
	errUnexpectedCharacter = errors.New("not valid JSON: an unexpected character; check the commas, quotes and brackets up to there")
)

// syntaxError replaces an error of the decoder, whose message quotes the input and so may show a secret.
func (r *Reader) syntaxError(err error) error {
	if syntax, ok := errors.AsType[*jsontext.SyntacticError](err); ok && !errors.Is(err, io.ErrUnexpectedEOF) {
		return r.errorAt(int(syntax.ByteOffset), errUnexpectedCharacter)
	}
	return r.errorAt(len(r.data), errEndsTooEarly)
}

func (r *Reader) position(offset int) (line, column int) {
	before := r.data[:offset]
	lineStart := bytes.LastIndexByte(before, '\n') + 1
	if lineStart == 0 {
		return r.line, r.column + utf8.RuneCount(before)
	}
	return r.line + bytes.Count(before, []byte{'\n'}), 1 + utf8.RuneCount(before[lineStart:])
}

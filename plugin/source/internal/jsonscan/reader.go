// Package jsonscan makes trees with positions of JSON, from files and from API servers.
package jsonscan

import (
	"bytes"
	"errors"
	"io"
	"strings"
	"unicode/utf8"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/tree"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
)

// Reader makes trees of JSON values that stand one after the other. The
// decoder of the standard library knows neither where a value begins nor how to
// step over one, and the YAML parser refuses valid JSON (escaped surrogate
// pairs), so values are scanned here; a fuzz test compares with the former.
type Reader struct {
	tree.Builder
	data []byte
	pos  int
	file string
	max  int // depth
	// drop says that an object, or an item of a list, need not be parsed.
	drop func(apiVersion, kind string, text []byte) bool
	// dropped counts the documents, and items the items, that were left out.
	dropped, items int
	// line is where the data begins; trees that are in no file have none.
	line     int
	rendered bool
	// twice is set when a key of the document may stand twice in a map.
	twice bool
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
	// Drop names the objects that need not be parsed. It is nil if all are wanted.
	Drop func(apiVersion, kind string, text []byte) bool
}

// NewReader starts at the first value of a text.
func NewReader(data []byte, o Options) *Reader {
	return &Reader{data: data, file: o.File, max: o.Depth, line: o.Line, rendered: o.Rendered, drop: o.Drop}
}

// Dropped counts the documents that were left out so far.
func (r *Reader) Dropped() int { return r.dropped }

// DroppedItems counts the items of lists that were left out so far.
func (r *Reader) DroppedItems() int { return r.items }

// MayRepeatKeys reports whether a key may stand twice in a map of the latest value.
func (r *Reader) MayRepeatKeys() bool { return r.twice }

// Next returns the next value, io.EOF after the last one.
func (r *Reader) Next() (*tree.Tree, error) {
	for {
		if r.space(); r.pos == len(r.data) {
			return nil, io.EOF
		}
		end, drop := r.skippable()
		if !drop {
			return r.document()
		}
		r.pos = end
		r.dropped++
	}
}

// document reads one value. What has items but is no list of objects is read
// again, whole.
func (r *Reader) document() (*tree.Tree, error) {
	start, drop, items := r.pos, r.drop, r.items
	t, err := r.one(start)
	if err == nil && r.items > items && !strings.HasSuffix(model.ValueOf(t).Get("kind").Text(), "List") {
		r.pos, r.drop = start, nil
		t, err = r.one(start)
		r.drop = drop
	}
	return t, err
}

func (r *Reader) one(start int) (*tree.Tree, error) {
	r.Reset()
	r.twice = false
	if start > 0 {
		r.Cut(0, start)
	}
	if err := r.value(1); err != nil {
		return nil, err
	}
	if r.pos < len(r.data) {
		r.Cut(r.pos, len(r.data))
	}
	if r.rendered {
		return r.Tree(r.data, 0, nil), nil
	}
	return r.Tree(r.data, r.line, nil), nil
}

// space steps over white space and returns the byte after it, 0 at the end.
func (r *Reader) space() byte {
	for ; r.pos < len(r.data); r.pos++ {
		switch b := r.data[r.pos]; b {
		case ' ', '\t', '\r', '\n':
		default:
			return b
		}
	}
	return 0
}

func (r *Reader) fail(offset int, problem error) error {
	line, column := r.position(offset)
	return &manifest.Error{Position: model.Position{File: r.file, Line: line, Column: column}, Problem: problem.Error(), Err: problem}
}

// unexpected is the error about the byte at the current place.
func (r *Reader) unexpected(want string) error {
	if r.pos >= len(r.data) {
		return r.fail(len(r.data), errors.New("not valid JSON: it ends too early"))
	}
	return r.fail(r.pos, errors.New("not valid JSON: expected "+want))
}

// position of a byte.
func (r *Reader) position(offset int) (line, column int) {
	before := r.data[:offset]
	return r.line + bytes.Count(before, []byte{'\n'}), utf8.RuneCount(before[bytes.LastIndexByte(before, '\n')+1:]) + 1
}

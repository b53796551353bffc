package jsonscan

import (
	"bytes"
	"encoding/json"
	"errors"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/tree"
)

// readString reads a string. Escapes are rare, and are left to encoding/json.
func (r *Reader) readString() error {
	start := r.pos
	r.pos++
	for escaped := false; r.pos < len(r.data); r.pos++ {
		switch b := r.data[r.pos]; {
		case b == '"':
			r.pos++
			return r.addString(start, escaped)
		case b == '\\':
			escaped = true
			r.pos++
		case b < ' ':
			return r.errorAt(r.pos, errors.New("not valid JSON: a control character in a string"))
		}
	}
	r.pos = len(r.data)
	return r.unexpected("")
}

// addString adds the string that ends at r.pos to the tree, as a reference into the text (Scalar). A
// string with escapes is stored decoded (Aside), and its text is cut out.
func (r *Reader) addString(start int, escaped bool) error {
	raw := r.data[start:r.pos]
	if !escaped {
		r.Scalar(start, len(raw)-2, tree.Double)
		return nil
	}
	var s string
	if err := json.Unmarshal(raw, &s); err != nil {
		return r.errorAt(start, errors.New("not valid JSON: an unknown escape in a string"))
	}
	r.Aside(start, s, tree.Double)
	r.Cut(start+1, r.pos)
	return nil
}

func isDigit(b byte) bool { return '0' <= b && b <= '9' }

func (r *Reader) skipDigits() bool {
	start := r.pos
	for r.pos < len(r.data) && isDigit(r.data[r.pos]) {
		r.pos++
	}
	return r.pos > start
}

func (r *Reader) accept(set string) bool {
	if r.pos < len(r.data) && strings.IndexByte(set, r.data[r.pos]) >= 0 {
		r.pos++
		return true
	}
	return false
}

// readNumber keeps the digits as they are written.
func (r *Reader) readNumber() error {
	start := r.pos
	r.accept("-")
	if !r.accept("0") && !r.skipDigits() {
		return r.unexpected("a digit")
	}
	if r.accept(".") && !r.skipDigits() {
		return r.unexpected("a digit")
	}
	if r.accept("eE") {
		r.accept("+-")
		if !r.skipDigits() {
			return r.unexpected("a digit")
		}
	}
	r.Scalar(start, r.pos-start, 0)
	return nil
}

func (r *Reader) readLiteral() error {
	for _, word := range []string{"true", "null", "false"} {
		if bytes.HasPrefix(r.data[r.pos:], []byte(word)) {
			r.Scalar(r.pos, len(word), 0)
			r.pos += len(word)
			return nil
		}
	}
	return r.unexpected("a value")
}

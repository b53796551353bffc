package jsonscan

import (
	"bytes"
	"encoding/json"
	"errors"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/tree"
)

// text reads a string. Escapes, which are rare, are left to the standard
// library.
func (r *Reader) text() error {
	start := r.pos
	r.pos++
	for escaped := false; r.pos < len(r.data); r.pos++ {
		switch b := r.data[r.pos]; {
		case b == '"':
			r.pos++
			return r.unquote(start, escaped)
		case b == '\\':
			escaped = true
			r.pos++
		case b < ' ':
			return r.fail(r.pos, errors.New("not valid JSON: a control character in a string"))
		}
	}
	r.pos = len(r.data)
	return r.unexpected("")
}

func (r *Reader) unquote(start int, escaped bool) error {
	raw := r.data[start:r.pos]
	if !escaped {
		r.Scalar(start, len(raw)-2, tree.Double)
		return nil
	}
	var s string
	if err := json.Unmarshal(raw, &s); err != nil {
		return r.fail(start, errors.New("not valid JSON: an unknown escape in a string"))
	}
	r.Aside(start, s, tree.Double)
	r.Cut(start+1, r.pos)
	return nil
}

func isDigit(b byte) bool { return '0' <= b && b <= '9' }

func (r *Reader) digits() bool {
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

// number keeps the digits as they are written.
func (r *Reader) number() error {
	start := r.pos
	r.accept("-")
	if !r.accept("0") && !r.digits() {
		return r.unexpected("a digit")
	}
	if r.accept(".") && !r.digits() {
		return r.unexpected("a digit")
	}
	if r.accept("eE") {
		r.accept("+-")
		if !r.digits() {
			return r.unexpected("a digit")
		}
	}
	r.Scalar(start, r.pos-start, 0)
	return nil
}

func (r *Reader) literal() error {
	for _, word := range []string{"true", "null", "false"} {
		if bytes.HasPrefix(r.data[r.pos:], []byte(word)) {
			r.Scalar(r.pos, len(word), 0)
			r.pos += len(word)
			return nil
		}
	}
	return r.unexpected("a value")
}

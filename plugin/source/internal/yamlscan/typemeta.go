package yamlscan

import (
	"bytes"

	"github.com/rollout-pin/kubectl-rollout-pin/plugin/source/internal/input"
)

// typeMeta collects the apiVersion and kind of a block-style object without parsing it. It is certain
// only if every line at the object's indentation begins with a plain key. Then no other spelling of
// these keys (quoted, tagged, merged, aliased, explicit) can be present.
type typeMeta struct {
	apiVersion, kind []byte
	// uncertain is true once a line was seen that only the parser can interpret.
	uncertain bool
}

// scanTypeMeta finds the apiVersion and kind of a block-style document, and reports whether it can be
// dropped without being parsed, like most objects of a cluster dump.
//
// It stops as soon as the document is known to be wanted. An unwanted one is scanned to its end, because
// a later line may repeat the kind with another value.
func scanTypeMeta(data []byte, drop input.DropFunc) (meta typeMeta, dropped bool) {
	if drop == nil {
		return meta, false
	}
	looksUnwanted := false
	for line := range bytes.Lines(data) {
		meta.scanLine(line)
		if meta.uncertain {
			return meta, false
		}
		if meta.isCertain() && !looksUnwanted {
			if !meta.isUnwanted(drop, data) {
				return meta, false
			}
			looksUnwanted = true
		}
	}
	// The parser also ends lines at breaks such as U+2028, so it may see keys that this scan has missed.
	return meta, looksUnwanted && !hasRareBreak(data)
}

// scanKey examines a line from the object's indentation on.
func (meta *typeMeta) scanKey(text []byte) {
	switch {
	case !isLetter(text[0]):
		meta.uncertain = true
	case bytes.HasPrefix(text, []byte("kind")):
		meta.set(&meta.kind, text[len("kind"):])
	case bytes.HasPrefix(text, []byte("apiVersion")):
		meta.set(&meta.apiVersion, text[len("apiVersion"):])
	}
}

// set stores the value from the text after a key, which must be a colon and a plain or quoted word.
func (meta *typeMeta) set(field *[]byte, text []byte) {
	switch {
	case startsWithKeyByte(text):
		return // The key only begins alike, as "kinds" does.
	case *field != nil, !bytes.HasPrefix(text, []byte(": ")): // The key is repeated, or not written as "kind: X".
		meta.uncertain = true
		return
	}
	value, _, _ := bytes.Cut(text[len(":"):], []byte(" #"))
	value = bytes.TrimSpace(value)
	if n := len(value); n > 1 && (value[0] == '"' || value[0] == '\'') && value[n-1] == value[0] {
		value = value[1 : n-1]
	}
	if !isWord(value) {
		meta.uncertain = true
	}
	*field = value
}

// isCertain reports whether both keys were found, and no line so far casts doubt on them.
func (meta *typeMeta) isCertain() bool {
	return !meta.uncertain && len(meta.kind) > 0 && len(meta.apiVersion) > 0
}

// scanLines examines the lines of a top-level map.
func (meta *typeMeta) scanLines(data []byte) {
	for line := range bytes.Lines(data) {
		meta.scanLine(line)
		if meta.uncertain {
			return
		}
	}
}

// scanLine examines a line if it has a top-level key.
func (meta *typeMeta) scanLine(line []byte) {
	if line[0] == ' ' {
		return
	}
	if indentation(line) >= 0 { // The line is neither blank nor a comment.
		meta.scanKey(line)
	}
}

func (meta typeMeta) isUnwanted(drop input.DropFunc, text []byte) bool {
	return meta.isCertain() && drop(string(meta.apiVersion), string(meta.kind), text)
}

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
	uncertain        bool
}

// scanKey examines a line from the object's indentation on.
func (id *typeMeta) scanKey(text []byte) {
	switch {
	case !isLetter(text[0]):
		id.uncertain = true
	case bytes.HasPrefix(text, []byte("kind")):
		id.set(&id.kind, text[len("kind"):])
	case bytes.HasPrefix(text, []byte("apiVersion")):
		id.set(&id.apiVersion, text[len("apiVersion"):])
	}
}

// set stores the value from the text after a key, which must be a colon and a plain or quoted word.
func (id *typeMeta) set(field *[]byte, text []byte) {
	switch {
	case startsWithKeyByte(text):
		return // a longer key
	case *field != nil || len(text) < 2 || text[0] != ':' || text[1] != ' ':
		id.uncertain = true
		return
	}
	value := text[1:]
	if i := bytes.Index(value, []byte(" #")); i >= 0 {
		value = value[:i]
	}
	value = bytes.TrimSpace(value)
	if n := len(value); n > 1 && (value[0] == '"' || value[0] == '\'') && value[n-1] == value[0] {
		value = value[1 : n-1]
	}
	if !isWord(value) {
		id.uncertain = true
	}
	*field = value
}

func (id *typeMeta) isCertain() bool {
	return !id.uncertain && len(id.kind) > 0 && len(id.apiVersion) > 0
}

// scanLines examines the lines of a top-level map.
func (id *typeMeta) scanLines(data []byte) {
	for line := range bytes.Lines(data) {
		id.scanLine(line)
		if id.uncertain {
			return
		}
	}
}

// scanLine examines a line if it has a top-level key.
func (id *typeMeta) scanLine(line []byte) {
	if line[0] != ' ' && indentation(line) >= 0 {
		id.scanKey(line)
	}
}

func (id typeMeta) isUnwanted(drop input.DropFunc, text []byte) bool {
	return id.isCertain() && drop(string(id.apiVersion), string(id.kind), text)
}

// scanTypeMeta reports whether a block-style document can be dropped. It stops as soon as the document
// is known to be wanted, which is usually within its first lines.
func scanTypeMeta(data []byte, drop input.DropFunc) (id typeMeta, dropped bool) {
	if drop == nil {
		return id, false
	}
	for line := range bytes.Lines(data) {
		id.scanLine(line)
		if id.isCertain() && !dropped {
			if dropped = id.isUnwanted(drop, data); !dropped {
				return id, false
			}
		}
		if id.uncertain {
			return id, false
		}
	}
	return id, dropped && !hasRareBreak(data)
}

package cloudinit

import (
	"bytes"
	"compress/gzip"
	"encoding/json"

	"github.com/hashicorp/hcl/v2"
)

// Base64 and gzip change only the size of a value. cloud-init undoes them, and another
// rule checks that they fit.

func encodeBase64(v value) value {
	v.size, v.base64 = v.size*4/3, true
	return v
}

func decodeBase64(v value) value {
	v.size, v.base64 = (v.size*3+3)/4, false
	return v
}

// minCompressed is the size below which compressing is not worth the time.
const minCompressed = 2048

func (e *evaluator) compress(v value) value {
	chars := v.String()
	if v.size < minCompressed || chars == "" {
		return v.uncounted()
	}
	e.steps += 100 + len(chars)/bytesPerStep
	var packed bytes.Buffer
	w := gzip.NewWriter(&packed)
	_, _ = w.Write([]byte(chars)) // a buffer never fails
	_ = w.Close()
	v.size = packed.Len() * min(v.size, len(chars)) / len(chars)
	return v
}

// encodeYAML writes one line for each key or item, so that more text can follow.
func encodeYAML(v value) value {
	if v.weight == 0 {
		return encodeJSON(v)
	}
	var out text
	for _, f := range v.entries() {
		if v.kind == listKind {
			out = append(out, piece{chars: "- "})
		} else {
			out = append(out, f.jsonKey())
		}
		out = append(appendJSON(out, f.value), piece{chars: "\n"})
	}
	return value{kind: textKind, text: out, size: v.size, derived: v.derived}
}

func encodeJSON(v value) value {
	if v.isUnknown() {
		return v
	}
	return value{kind: textKind, text: appendJSON(nil, v), size: v.size, derived: v.derived}
}

func appendJSON(out text, v value) text {
	opening, closing := "[", "]"
	switch v.kind {
	case nullKind:
		return append(out, piece{chars: "null"})
	case textKind:
		return append(out, piece{chars: quote(v.String()), at: line{pieces: v.text}.start()})
	case objectKind:
		opening, closing = "{", "}"
	case listKind:
	}
	out = append(out, piece{chars: opening})
	for n, f := range v.entries() {
		if n > 0 {
			out = append(out, piece{chars: ", "})
		}
		if v.kind == objectKind {
			out = append(out, f.jsonKey())
		}
		out = appendJSON(out, f.value)
	}
	return append(out, piece{chars: closing})
}

func (f field) jsonKey() piece {
	return piece{chars: quote(f.name) + ": ", at: hcl.Range{Filename: f.at.Filename, Start: f.at.Start, End: f.at.Start}}
}

// quote leaves the marks as they are, which strconv.Quote would escape.
func quote(chars string) string {
	encoded, _ := json.Marshal(chars) // a string always encodes
	return string(encoded)
}

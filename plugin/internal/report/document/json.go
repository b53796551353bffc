package document

import (
	"bytes"
	jsonv1 "encoding/json"
	"encoding/json/jsontext"
	"encoding/json/v2"
	"fmt"
	"io"
)

// EncodeJSON writes a value and a final newline, on one line if indent is empty.
func EncodeJSON(w io.Writer, v any, indent string) error {
	return encodeJSON(w, v, indent, jsontext.EscapeForHTML(false))
}

// EncodeEscapedJSON is like EncodeJSON, but escapes <, > and &.
func EncodeEscapedJSON(w io.Writer, v any, indent string) error {
	return encodeJSON(w, v, indent, jsontext.EscapeForHTML(true))
}

// encodeJSON streams, so that a large report is never held in memory as text.
func encodeJSON(w io.Writer, v any, indent string, escaping jsontext.Options) error {
	options := []jsontext.Options{jsonv1.DefaultOptionsV1(), escaping}
	if indent != "" {
		options = append(options, jsontext.WithIndent(indent))
	}
	if err := json.MarshalEncode(jsontext.NewEncoder(controlEscaper{w}, options...), v); err != nil {
		return fmt.Errorf("encode report: %w", err)
	}
	return nil
}

// controlEscaper applies escapeHighControls. The encoder never splits a string between two writes.
type controlEscaper struct{ out io.Writer }

// Write implements io.Writer.
func (w controlEscaper) Write(text []byte) (int, error) {
	if _, err := w.out.Write(escapeHighControls(text)); err != nil {
		return 0, err
	}
	return len(text), nil
}

// escapeHighControls escapes U+007F to U+009F, the control characters that encoding/json
// leaves as they are.
func escapeHighControls(data []byte) []byte {
	const del, latin1Lead = 0x7f, 0xc2 // In UTF-8, U+0080 to U+009F begin with the byte 0xc2.
	if bytes.IndexByte(data, del) < 0 && bytes.IndexByte(data, latin1Lead) < 0 {
		return data
	}
	for r := rune(del); r <= 0x9f; r++ {
		if bytes.ContainsRune(data, r) {
			data = bytes.ReplaceAll(data, []byte(string(r)), fmt.Appendf(nil, `\u%04x`, r))
		}
	}
	return data
}

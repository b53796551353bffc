package document

import (
	"bytes"
	"encoding/json"
	"fmt"
	"io"
)

// EncodeJSON writes a value, on one line if indent is empty.
func EncodeJSON(w io.Writer, v any, indent string) error {
	enc := json.NewEncoder(newIndenter(w, indent))
	enc.SetEscapeHTML(false)
	return encode(enc, v)
}

func encode(enc *json.Encoder, v any) error {
	if err := enc.Encode(v); err != nil {
		return fmt.Errorf("encode report: %w", err)
	}
	return nil
}

// jsonIndenter indents compact JSON as it passes through. The result is that of json.Indent, which is too costly
// for a large report: it validates the document again, and holds all of it in memory.
//
// It trusts its input to come from a json.Encoder. A string, "[]" or "{}" must arrive in a single Write.
type jsonIndenter struct {
	out    io.Writer
	indent string
	// newline starts a line at the current depth.
	newline []byte
	buf     []byte
}

func newIndenter(out io.Writer, indent string) *jsonIndenter {
	return &jsonIndenter{out: out, indent: indent, newline: []byte{'\n'}}
}

// Write implements io.Writer.
func (w *jsonIndenter) Write(document []byte) (int, error) {
	const chunk = 32 << 10
	data := escapeHighControls(document)
	if w.indent == "" {
		_, err := w.out.Write(data)
		return len(document), err
	}
	buf, newline := w.buf, w.newline
	for i := 0; i < len(data); i++ {
		switch c := data[i]; c {
		case '"':
			end := closingQuote(data, i)
			buf = append(buf, data[i:end+1]...)
			i = end
		case '{', '[':
			closesAtOnce := i+1 < len(data) && (data[i+1] == '}' || data[i+1] == ']')
			if closesAtOnce {
				buf = append(buf, c, data[i+1])
				i++
				break
			}
			newline = append(newline, w.indent...)
			buf = append(append(buf, c), newline...)
		case '}', ']':
			newline = newline[:len(newline)-len(w.indent)]
			buf = append(append(buf, newline...), c)
		case ',':
			buf = append(append(buf, c), newline...)
		case ':':
			buf = append(buf, c, ' ')
		default:
			buf = append(buf, c)
		}
		if len(buf) >= chunk || i == len(data)-1 {
			if _, err := w.out.Write(buf); err != nil {
				return 0, err
			}
			buf = buf[:0]
		}
	}
	w.buf, w.newline = buf, newline
	return len(document), nil
}

// closingQuote finds the end of the string that opens at start.
func closingQuote(data []byte, start int) int {
	for end := start; ; {
		end += 1 + bytes.IndexByte(data[end+1:], '"')
		escaped := false // by an odd number of backslashes
		for i := end - 1; data[i] == '\\'; i-- {
			escaped = !escaped
		}
		if !escaped {
			return end
		}
	}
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

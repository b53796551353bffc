package render

import (
	"bytes"
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"hash"
	"io"
	"slices"
	"strings"
	"unicode/utf8"
)

// secretMark is hashed in place of a secret value. It is not a JSON string, so no real value can equal
// it.
const secretMark = "secret"

// Digests are the fingerprint of an output and of each of its documents.
type Digests struct {
	// Fingerprint is "sha256:" and 64 hexadecimal digits over all cases.
	Fingerprint string
	// Documents has a digest per case and document label.
	Documents map[string]map[string]string
}

// digestOf returns the fingerprints of outputs. Pins store them, so the hashed form must not change:
// cases sorted by name, each starting with its name; documents sorted by identity, each starting with
// it; then one line for each path, with path, kind and value as JSON strings separated by spaces. It
// uses UTF-8 and LF.
func digestOf(outputs []Output) Digests {
	outputs = slices.Clone(outputs)
	slices.SortFunc(outputs, func(a, b Output) int { return strings.Compare(a.Case, b.Case) })
	total := sha256.New()
	d := Digests{Documents: map[string]map[string]string{}}
	for _, out := range outputs {
		d.Documents[out.Case] = map[string]string{}
		writeLine(total, out.Case)
		for _, doc := range out.Documents {
			docHash := sha256.New()
			doc.writeCanonical(io.MultiWriter(total, docHash))
			d.Documents[out.Case][doc.Label] = formatDigest(docHash)
		}
	}
	d.Fingerprint = formatDigest(total)
	return d
}

func (c Content) writeCanonical(w io.Writer) {
	writeLine(w, c.identity)
	var buf bytes.Buffer
	for _, e := range c.Entries {
		buf.Reset()
		writeString(&buf, e.Path)
		buf.WriteByte(' ')
		writeString(&buf, string(e.Kind))
		buf.WriteByte(' ')
		if e.Secret {
			buf.WriteString(secretMark + e.scriptDigest())
		} else {
			writeString(&buf, e.Value)
		}
		buf.WriteByte('\n')
		_, _ = w.Write(buf.Bytes()) // hashes never fail
	}
}

func writeLine(w io.Writer, text string) {
	var buf bytes.Buffer
	writeString(&buf, text)
	buf.WriteByte('\n')
	_, _ = w.Write(buf.Bytes())
}

// needsEncoder reports whether a character may need escaping in JSON.
func needsEncoder(r rune) bool { return r < ' ' || r > '~' || r == '"' || r == '\\' }

// writeString writes a JSON string.
func writeString(buf *bytes.Buffer, text string) {
	buf.WriteByte('"')
	if strings.ContainsFunc(text, needsEncoder) {
		writeEscaped(buf, text)
	} else {
		buf.WriteString(text)
	}
	buf.WriteByte('"')
}

// writeEscaped writes text as it stands between the quotes of a JSON string. Stored pins have an escape for
// each byte that is no UTF-8, whereas encoding/json writes the replacement character itself.
func writeEscaped(buf *bytes.Buffer, text string) {
	start := 0
	for i, r := range text {
		if r == utf8.RuneError && !strings.HasPrefix(text[i:], string(utf8.RuneError)) {
			buf.Write(escapeUTF8(text[start:i]))
			buf.WriteString(`\ufffd`)
			start = i + 1
		}
	}
	buf.Write(escapeUTF8(text[start:]))
}

func escapeUTF8(text string) []byte {
	var quoted bytes.Buffer
	enc := json.NewEncoder(&quoted)
	enc.SetEscapeHTML(false)
	_ = enc.Encode(text) // a string always encodes
	return quoted.Bytes()[len(`"`) : quoted.Len()-len("\"\n")]
}

func formatDigest(h hash.Hash) string { return "sha256:" + hex.EncodeToString(h.Sum(nil)) }

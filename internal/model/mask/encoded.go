package mask

import (
	"bytes"
	"compress/gzip"
	"encoding/base64"
	"io"
	"regexp"
	"unicode/utf8"
)

// Data beyond these limits is not inspected and counts as secret.
const (
	maxDepth    = 4
	maxUnpacked = 1 << 20
)

var (
	wrappedBase64 = regexp.MustCompile(`(?:[A-Za-z0-9+/]{40,}\s+)+[A-Za-z0-9+/]*`)
	gzipMagic     = []byte{0x1f, 0x8b, 0x08}
)

// scanner holds what one call may still spend on encoded data.
type scanner struct{ depth, bytes int }

func newScanner() *scanner { return &scanner{depth: maxDepth, bytes: maxUnpacked} }

// encodesSecret reports whether a text is unpadded base64 of a secret, gzipped or not.
func (s *scanner) encodesSecret(text string) bool {
	// Text that is glued to the front shifts the groups of four characters.
	for offset := range 4 {
		if len(text)-offset >= minRun && s.decodesToSecret(text[offset:]) {
			return true
		}
	}
	return false
}

func (s *scanner) decodesToSecret(text string) bool {
	// Errors are ignored on purpose: the start of a truncated secret is still secret.
	data, _ := base64.RawStdEncoding.DecodeString(text)
	if !bytes.HasPrefix(data, gzipMagic) {
		// Paths and hashes are valid base64 too, but do not decode to text.
		return (utf8.Valid(data) || bytes.Contains(data, []byte("PRIVATE KEY"))) && s.nested(string(data))
	}
	reader, err := gzip.NewReader(bytes.NewReader(data))
	if err != nil {
		return true
	}
	data, err = io.ReadAll(io.LimitReader(reader, int64(s.bytes)))
	s.bytes -= len(data)
	return err != nil || s.bytes == 0 || s.nested(string(data))
}

func (s *scanner) nested(decoded string) bool {
	s.depth--
	defer func() { s.depth++ }()
	return s.depth < 0 || s.holdsSecret(decoded)
}

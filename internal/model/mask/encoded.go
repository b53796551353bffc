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

// scanner looks for secrets in encoded data. It tracks how much nesting and unpacking is still allowed.
type scanner struct{ depthLeft, bytesLeft int }

func newScanner() *scanner { return &scanner{depthLeft: maxDepth, bytesLeft: maxUnpacked} }

// encodesSecret reports whether a text is unpadded base64 of a secret, gzipped or not.
func (s *scanner) encodesSecret(text string) bool {
	// Text that is glued to the front shifts the groups of four characters.
	for offset := range 4 {
		if len(text)-offset >= minTokenLength && s.decodesToSecret(text[offset:]) {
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
		return (utf8.Valid(data) || bytes.Contains(data, []byte("PRIVATE KEY"))) && s.decodedHasSecret(string(data))
	}
	reader, err := gzip.NewReader(bytes.NewReader(data))
	if err != nil {
		return true
	}
	data, err = io.ReadAll(io.LimitReader(reader, int64(s.bytesLeft)))
	s.bytesLeft -= len(data)
	return err != nil || s.bytesLeft == 0 || s.decodedHasSecret(string(data))
}

func (s *scanner) decodedHasSecret(decoded string) bool {
	s.depthLeft--
	defer func() { s.depthLeft++ }()
	return s.depthLeft < 0 || s.holdsSecret(decoded)
}

package render

import (
	"encoding/base64"
	"encoding/json"
	"regexp"
	"strings"
	"unicode"
	"unicode/utf8"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// decodedText is the content of a string in base64 or of a data: URL.
type decodedText struct {
	// encoding is compared too, because machines must decode the content. An example is "data:;base64+gzip".
	encoding string
	content  string
}

// mergeEncoded merges the content of the copies. isEncoded is false unless all of them can be decoded. A token
// often can, by accident or because it is in a Secret, and the result is then the same as without decoding.
func (m textMerger) mergeEncoded(copies []string) (shared sharedText, isEncoded bool) {
	decoded := lists.FilterMap(copies, decodeText)
	if len(decoded) < len(copies) {
		return sharedText{}, false
	}

	contents := lists.Map(decoded, func(d decodedText) string { return d.content })
	switch {
	case all(decoded, decodedText.mayBeJSONToken):
		return sharedText{text: differenceMark, incomplete: true, isDocument: true}, true
	case all(contents, isPlainText):
		shared = textMerger{m.depth + 1}.mergeString(contents)
	case all(decoded, decodedText.mayHoldScript):
		return incomparable, true
	default:
		return sharedText{}, false // The content is random, or a key in binary form.
	}

	if shared.hasText() {
		shared.text = decoded[0].encoding + ":" + shared.digest()
		shared.keepsPartsOfWord = true
	} else {
		shared.text = differenceMark
	}
	return shared, true
}

var dataURLHead = regexp.MustCompile(`^data:[^,\s]*,`)

func decodeText(text string) (decodedText, bool) {
	text = strings.TrimSpace(text)
	encoding := "base64"
	data, ok := decodeBase64(text)
	if head := dataURLHead.FindString(text); head != "" {
		encoding = head
		data, ok = decodeDataURL(text)
	}
	if plain := unzip(data); plain != nil && string(plain) != string(data) {
		return decodedText{encoding + "+gzip", string(plain)}, ok
	}
	return decodedText{encoding, string(data)}, ok
}

// decodeBase64 accepts both alphabets, with or without padding and line breaks.
func decodeBase64(text string) ([]byte, bool) {
	if len(text) < minBase64Length {
		return nil, false
	}
	text = strings.TrimRight(text, "=\r\n")
	data, err := base64.RawStdEncoding.DecodeString(text)
	if err != nil {
		data, err = base64.RawURLEncoding.DecodeString(text)
	}
	return data, err == nil
}

func isPlainText(text string) bool {
	const escape = 0x1b // Scripts use it for colours.
	isBinary := func(r rune) bool { return unicode.IsControl(r) && !unicode.IsSpace(r) && r != escape }
	return utf8.ValidString(text) && !strings.ContainsFunc(text, isBinary)
}

// mayBeJSONToken reports whether the content is one flat JSON object in base64. Some tokens have that form, such
// as those of Cloudflare tunnels, so the fields that two copies share may be secret too.
func (d decodedText) mayBeJSONToken() bool {
	isFlatObject := strings.LastIndexByte(d.content, '{') == 0 && !strings.Contains(strings.TrimSpace(d.content), "\n")
	return d.encoding == "base64" && isFlatObject && json.Valid([]byte(d.content))
}

// compressedFormats begin data in gzip, zip, bzip2, xz and zstd.
var compressedFormats = []string{"\x1f\x8b\x08", "PK\x03\x04", "BZh", "\xfd7zXZ", "\x28\xb5\x2f\xfd"}

// mayHoldScript reports whether binary content is compressed, or is nearly all text, as in a tar file or UTF-16.
func (d decodedText) mayHoldScript() bool {
	for _, magic := range compressedFormats {
		if strings.HasPrefix(d.content, magic) {
			return true
		}
	}
	nonASCII := len(lists.Filter([]byte(d.content), func(b byte) bool { return b >= utf8.RuneSelf }))
	isNearlyText := strings.Contains(d.content, " ") && nonASCII < len(d.content)/10
	return isNearlyText || strings.HasSuffix(d.encoding, "+gzip")
}

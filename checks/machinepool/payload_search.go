package machinepool

import (
	"encoding/base64"
	"regexp"
	"strings"
	"unicode/utf8"
)

// containsPayload reports whether a text has the payload, decoded or as the given base64.
func containsPayload(text, encoded string) bool {
	if strings.Contains(text, encoded) || containsPlainPayload(text, encoded) {
		return true
	}
	return strings.Contains(withoutLayout(text), withoutLayout(encoded))
}

func containsPlainPayload(text, encoded string) bool {
	plain := decodeIfBase64(encoded)
	if strings.Contains(text, plain) {
		return true
	}
	return utf8.ValidString(plain) && strings.Contains(withoutLayout(text), withoutLayout(plain))
}

// escapeOrSpace matches what wrapping, indenting and quoting change in a text.
var escapeOrSpace = regexp.MustCompile(`\\+(u00..|n|r)|\W`)

func withoutLayout(text string) string { return escapeOrSpace.ReplaceAllString(text, "") }

func decodeIfBase64(text string) string {
	if decoded, err := base64.StdEncoding.DecodeString(text); err == nil {
		return string(decoded)
	}
	return text
}

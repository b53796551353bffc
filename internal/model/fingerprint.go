package model

import (
	"crypto/sha256"
	"encoding/hex"
	"regexp"
	"strings"
)

// listIndex matches a list index in a field path.
var listIndex = regexp.MustCompile(`\[\d+\]`)

// Fingerprint identifies a finding across runs, as 32 hex digits. It covers the rule, the subject, the
// field without list indexes, and the object without its API version, or the file if there is no
// object. It does not depend on lines, values or the wording of the message.
func (f *Finding) Fingerprint() string {
	parts := []string{f.Rule, f.Subject, listIndex.ReplaceAllString(f.Field, "[]")}
	if o := f.Object; o != nil {
		parts = append(parts, GroupOf(o.APIVersion), o.Kind, o.Namespace, o.Name)
	} else {
		parts = append(parts, strings.ReplaceAll(f.File, `\`, "/"))
	}
	return hashParts(parts)
}

// FingerprintWith returns a fingerprint that also covers a value. The value must not be secret, because
// it could be guessed from the hash.
func (f *Finding) FingerprintWith(value string) string {
	return hashParts([]string{f.Fingerprint(), value})
}

// hashParts escapes the separator, so that different lists never hash the same text.
func hashParts(parts []string) string {
	var text []byte
	for _, p := range parts {
		for i := range len(p) {
			switch p[i] {
			case '\\':
				text = append(text, '\\', '\\')
			case '\n':
				text = append(text, '\\', 'n')
			default:
				text = append(text, p[i])
			}
		}
		text = append(text, '\n')
	}
	sum := sha256.Sum256(text)
	return hex.EncodeToString(sum[:16])
}

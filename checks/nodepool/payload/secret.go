package payload

import (
	"encoding/base64"
	"regexp"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/mask"
)

// State says whether the value of a Secret's key is readable, and why not.
type State string

// The states. Only Readable comes with a value.
const (
	Absent State = "absent"
	// Elided values were replaced by their length (`oc adm inspect`).
	Elided State = "elided"
	// Redacted values were emptied or overwritten by another tool.
	Redacted State = "redacted"
	// Encrypted values belong to SOPS.
	Encrypted State = "encrypted"
	// Malformed values are not base64, not gzip, or too large.
	Malformed State = "malformed"
	Readable  State = "readable"
)

// maxValueSize bounds one value of a Secret; the API server allows 1 MiB in all.
const maxValueSize = 4 << 20

var elidedPattern = regexp.MustCompile(`^\d+ bytes long$`)

// Field reads a key of a Secret; stringData wins over data, as on the API
// server. The value is for comparing only and must not be printed.
func Field(secret *model.Object, key string) ([]byte, State) {
	if secret.Find("sops").Exists() {
		return nil, Encrypted
	}
	if v := secret.Find("stringData", key); v.Present() {
		return classifyValue([]byte(v.Text()))
	}

	v := secret.Find("data", key)
	switch text := v.Text(); {
	case !v.Present():
		return nil, Absent
	case isRedacted(text):
		return nil, Redacted
	case mask.IsEncrypted(text):
		return nil, Encrypted
	case len(text) > maxValueSize/3*4:
		return nil, Malformed
	default:
		if strings.Contains(text, " ") || strings.Contains(text, "\t") {
			text = strings.Join(strings.Fields(text), "")
		}
		raw, err := base64.StdEncoding.DecodeString(text)
		if err != nil {
			return nil, Malformed
		}
		return classifyValue(raw)
	}
}

// classifyValue returns a decoded value unless it is a stand-in for the real one, or too large.
func classifyValue(raw []byte) ([]byte, State) {
	const prefixLength = 1000 // enough bytes to recognize a stand-in
	switch text := string(raw[:min(len(raw), prefixLength)]); {
	case elidedPattern.MatchString(text):
		return nil, Elided
	case isRedacted(text):
		return nil, Redacted
	case mask.IsEncrypted(text):
		return nil, Encrypted
	case len(raw) > maxValueSize:
		return nil, Malformed
	}
	return raw, Readable
}

// isRedacted recognizes empty text, asterisks and variants of "<redacted>".
func isRedacted(text string) bool {
	return strings.Trim(text, "*") == "" || strings.EqualFold(strings.Trim(text, "<>[]"), "redacted")
}

// Text returns the value of a key that is not secret, such as release-version.
func Text(secret *model.Object, key string) (string, bool) {
	raw, state := Field(secret, key)
	return string(raw), state == Readable
}

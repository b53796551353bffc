package poolspec

import (
	"strconv"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

// Bool reads a boolean as Kubernetes does. Its YAML 1.1 has more words for one than
// model.Value.Bool knows, unless they are quoted.
func Bool(v model.Value) (value, ok bool) {
	switch v.Text() {
	case "true", "True", "TRUE", "yes", "Yes", "YES", "on", "On", "ON", "y", "Y":
		unquoted := v.Ambiguous()
		return unquoted, unquoted
	case "false", "False", "FALSE", "no", "No", "NO", "off", "Off", "OFF", "n", "N":
		return false, v.Ambiguous()
	}
	return false, false
}

// IsTrue reports whether a field is the boolean true.
func IsTrue(v model.Value) bool {
	value, _ := Bool(v)
	return value
}

// IsFalse reports whether a field is the boolean false. An absent field is not.
func IsFalse(v model.Value) bool {
	value, ok := Bool(v)
	return ok && !value
}

// Text is a scalar as the API server returns it: "true" for yes, and "8" for 010.
func Text(v model.Value) string {
	if value, ok := Bool(v); ok {
		return strconv.FormatBool(value)
	}
	if n, ok := v.Int(); ok {
		return strconv.Itoa(n)
	}
	return v.Text()
}

// Encrypted is true for the ciphertext of SOPS, and for what a chart computes from it.
func Encrypted(text string) bool { return strings.HasPrefix(text, "ENC[") }

// OpaqueText reports whether a later step replaces the text: a variable, a SOPS ciphertext,
// an Argo CD Vault placeholder, or the checksum in a snapshot.
func OpaqueText(text string) bool {
	if model.HoldsPlaceholder(text) || Encrypted(text) {
		return true
	}
	return strings.Contains(text, "<path:") || strings.HasPrefix(text, "rollout-pin.dev/left-out")
}

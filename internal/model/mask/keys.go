package mask

import (
	"regexp"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// Keys decides which map keys a snapshot or an approval must not store. The zero value judges a key by its
// own text.
type Keys struct {
	// Secrets are the secret values of the input. It may be nil.
	Secrets *Secrets
	// MaskVariables replaces the values that came from Secrets by the names of their variables. It may be nil.
	MaskVariables func(string) string
}

// IsSecret reports whether reports hide more of a key than the tokens that DigestTokens replaces, as they do
// for password=x. Unlike a token, such a secret may be easy to guess.
func (k Keys) IsSecret(key string) bool {
	key = DigestTokens(key)
	return Report(key) != key || k.Secrets != nil && k.Secrets.Contains(key) || k.hasSecretVariable(key)
}

// hasSecretVariable ignores plain words, or a variable with the value "cluster" would hide the field clusterName.
func (k Keys) hasSecretVariable(key string) bool {
	if k.MaskVariables == nil {
		return false
	}
	isDistinctive := func(value string) bool { return len(value) >= minCredentialLength && !isPlainWord(value) }
	return slices.ContainsFunc(replacedParts(key, k.MaskVariables(key)), isDistinctive)
}

// replacedParts returns the parts of a text in whose place its masked form has a ${VARIABLE}.
func replacedParts(text, masked string) []string {
	if masked == text {
		return nil
	}
	kept := lists.Map(placeholder.Split(masked, -1), regexp.QuoteMeta)
	pattern, err := regexp.Compile(`(?s)^` + strings.Join(kept, `(.*?)`) + `$`)
	if err != nil {
		return []string{text}
	}
	if match := pattern.FindStringSubmatch(text); match != nil {
		return match[1:]
	}
	return []string{text}
}

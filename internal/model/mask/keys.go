package mask

import (
	"regexp"
	"slices"
	"strings"
)

// KeyHasCredential reports whether a map key has a credential besides the tokens that DigestTokens replaces, as
// password=x and a URL with a password do. Unlike a token, such a secret may be easy to guess.
//
// A snapshot cannot compare such a key exactly, so ordinary tags such as auth:oauth2 must not count.
func KeyHasCredential(key string) bool {
	if !strings.Contains(key, "=") && !strings.Contains(key, "://") {
		return false
	}
	key = DigestTokens(key)
	return Report(key) != key
}

// Keys decides which map keys an approval must not store. It may take an ordinary key for a secret, because an
// approval matches as well with the key's digest.
type Keys struct {
	// Secrets are the secret values of the input.
	Secrets *Secrets
	// MaskVariables replaces the values that came from Secrets by the names of their variables.
	MaskVariables func(string) string
}

// IsSecret reports whether reports hide more of a key than the tokens that DigestTokens replaces.
func (k Keys) IsSecret(key string) bool {
	key = DigestTokens(key)
	return Report(key) != key || k.Secrets.Contains(key) || k.MaskVariables(key) != key
}

// plainKey matches the name of a field, flag, label or sysctl, and a registry's address without a user.
var plainKey = regexp.MustCompile(`^(?:\*|\$patch|[\w./-]{1,120}|[\w.-]{1,120}\.[\w-]{1,20}:\d{1,5})$`)

// IsPrintableKey reports whether a key can be shown although its value is hidden. A key can be a secret too, as
// in a registry's address with a password, so it must be a plain name of which no part looks generated.
func IsPrintableKey(key string) bool {
	if !plainKey.MatchString(key) || ContainsSecret(key) || Report(key) != key {
		return false
	}
	parts := strings.FieldsFunc(key, func(r rune) bool { return r == '.' || r == '/' })
	return !slices.ContainsFunc(parts, func(part string) bool { return uuid.MatchString(part) || isGeneratedWord(part) })
}

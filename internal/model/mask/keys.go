package mask

import "strings"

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

package mask

import (
	"slices"
	"strings"
)

// secretWords are matched against keys after normalize.
var secretWords = []string{
	"token", "password", "passwd", "passphrase", "secret", "privatekey", "clientkey", "apikey", "accesskey",
	"credential", "bearer", "authorization", "certdata", "certificatedata", "keydata", "kubeconfig", "talosconfig",
	"dockerconfig", "encryptionkey", "signingkey", "sshkey", "cakey", "tlskey", "serverkey", "masterkey", "htpasswd", "psk", "presharedkey",
	"certificatekey", "authkey",
}

// referenceSuffixes end the keys that refer to a secret instead of holding one.
var referenceSuffixes = []string{"name", "names", "namespace", "ref", "reference", "path", "file", "seconds", "type", "kind"}

// keyPairs are the maps in which a field named just "key" is a private key.
var keyPairs = []string{"ca", "aggregatorca", "tls", "serviceaccount", "clientidentity"}

// IsSecretKey reports whether a path of keys and list indexes, outermost first, names a secret.
func IsSecretKey(path ...string) bool {
	for len(path) > 0 && isDigits(path[len(path)-1]) {
		path = path[:len(path)-1]
	}
	if len(path) == 0 {
		return false
	}
	leaf := strings.ToLower(path[len(path)-1])
	name := normalize(leaf)
	switch {
	case hasReferenceSuffix(name):
		return false
	case strings.HasSuffix(leaf, ".key"), strings.HasSuffix(leaf, ".pem"):
		return true
	case leaf == "key" && len(path) > 1 && slices.Contains(keyPairs, normalize(path[len(path)-2])):
		return true
	}
	return slices.ContainsFunc(path, func(key string) bool { return hasSecretWord(normalize(key)) })
}

func hasSecretWord(normalizedKey string) bool {
	return slices.ContainsFunc(secretWords, func(word string) bool { return strings.Contains(normalizedKey, word) })
}

func hasReferenceSuffix(normalizedKey string) bool {
	return slices.ContainsFunc(referenceSuffixes, func(suffix string) bool { return strings.HasSuffix(normalizedKey, suffix) })
}

// normalize keeps the letters and digits of a key, in lower case.
func normalize(key string) string {
	return strings.Map(func(r rune) rune {
		if r >= 'a' && r <= 'z' || r >= '0' && r <= '9' {
			return r
		}
		return -1
	}, strings.ToLower(key))
}

func isDigits(key string) bool { return key != "" && strings.Trim(key, "0123456789") == "" }

var (
	// assignment is a secret that a script or an embedded file sets by name.
	assignment = regexpWithHints(`(?i)(token|passw(or)?d|passphrase|secret|api[_-]?key|bearer|authorization|key-data|certificate-key)[\w.-]*["']?\s*[:= ]\s*["']?\S`,
		"token", "pass", "secret", "key", "bearer", "authorization")
	kubeconfig = regexpWithHints(`current-context"?\s*:|(?s:kind"?\s*:\s*"?Config\b.*\busers"?\s*:)`, "current-context", "users")
)

// ContainsSecret reports whether a value holds a secret, whatever its key: anything that redact finds,
// a kubeconfig, or an assignment such as password=x. It looks through base64, gzip and data URLs.
func ContainsSecret(value string) bool { return newScanner().holdsSecret(value) }

func (s *scanner) holdsSecret(value string) bool {
	if assignment.matches(value) || kubeconfig.matches(value) || bootstrapToken.MatchString(value) || s.redact(value) != value {
		return true
	}
	// Tools wrap base64 into lines, and gzip cannot be read line by line.
	for _, block := range wrappedBase64.FindAllString(value, -1) {
		if s.encodesSecret(strings.Join(strings.Fields(block), "")) {
			return true
		}
	}
	return false
}

package mask

import (
	"net/url"
	"regexp"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

// Redacted replaces a secret in a text. It needs no escaping in any output format.
const Redacted = model.Redacted

// Text replaces the secrets that have a recognizable format: PEM private keys, credentials in URLs,
// tokens (also inside a field path), and encoded data that holds a secret. JSON and XML stay
// well-formed, so it can run over a finished report.
func Text(text string) string { return redactYAMLErrors(redactTokens(newScanner().redact(text))) }

var (
	// privateKey also matches a key that is cut off, or whose line breaks are escaped.
	privateKey = regexp.MustCompile(`-----BEGIN [A-Z0-9 ]*PRIVATE KEY[A-Z ]*-----(?:(?:[^"<>\\]|\\+[nrt])*?-----END [A-Z0-9 ]*-----|(?:(?:\s|\\+[nrt])+[\w+/=]{16,})*)`)
	// urlSpan is a URL without its scheme.
	urlSpan = regexp.MustCompile(`^://[^\s"<>\\]*`)
	// userinfo is a user with a password, or a token in the place of the user.
	userinfo = regexp.MustCompile(`^://(?:[^/:@]*(?:@[^/:@]*)?:[^@]+(?:@[^/@]*)*|[\w-]{20,})@`)
	// authorityWithoutPassword matches a host, perhaps with a user and a port, up to the slash of its path.
	authorityWithoutPassword = regexp.MustCompile(`^://(?:[^/:@]*@)?(?:[^/:@]*|\[[0-9a-fA-F:]*\])(?::\d{1,5})?/`)
	secretQuery              = regexp.MustCompile(`(?i)([?&;][\w-]*(?:token|password|secret|signature|sig|api_?key)=)[\w%+/=.~-]+`)
	dataURL                  = regexp.MustCompile(`data:[\w/;=+.-]*,[^\s"<>\\]+`)

	// Cluster API puts a v before any text that it quotes as an invalid version.
	bootstrapToken = regexp.MustCompile(`^v?[a-z0-9]{6}\.[a-z0-9]{16}$`)
	webToken       = regexp.MustCompile(`^eyJ[\w-]+\.eyJ[\w-]+\.[\w-]*$`)
)

// redact is the part of Text that also decides ContainsSecret, whose answers baselines depend on. The scanner
// limits how much encoded data is unpacked on the way.
func (s *scanner) redact(text string) string {
	if strings.Contains(text, "PRIVATE KEY") {
		text = privateKey.ReplaceAllString(text, Redacted)
	}
	if strings.Contains(text, "data:") && strings.Contains(text, "%") {
		text = dataURL.ReplaceAllStringFunc(text, s.redactDataURL)
	}
	text = redactURLs(text)
	text = redactRuns(text, tokenAlphabet, isToken)
	return redactRuns(text, base64Alphabet, s.encodesSecret)
}

// redactDataURL hides a percent-encoded file, as Ignition embeds it, if the file has a secret.
func (s *scanner) redactDataURL(match string) string {
	_, body, _ := strings.Cut(match, ",")
	if plain, err := url.PathUnescape(body); err == nil && s.decodedHasSecret(plain) {
		return Redacted
	}
	return match
}

func redactURLs(text string) string {
	var out strings.Builder
	for {
		start := strings.Index(text, "://")
		if start < 0 {
			return out.String() + text
		}
		span := urlSpan.FindString(text[start:])
		out.WriteString(text[:start])
		text = text[start+len(span):]
		// URLs that are separated only by commas match as one.
		for part := range strings.SplitSeq(span[len("://"):], "://") {
			out.WriteString(redactURL("://" + part))
		}
	}
}

// redactURL takes a URL without its scheme. It does not use net/url, which rejects the
// unescaped passwords that error messages quote.
func redactURL(rest string) string {
	if strings.Contains(rest, "@") {
		// host:5000/image@sha256:... looks like user:password@host, so do not search the path.
		end := len(rest)
		if authority := authorityWithoutPassword.FindString(rest); authority != "" {
			end = len(authority)
		}
		rest = userinfo.ReplaceAllString(rest[:end], "://"+Redacted+"@") + rest[end:]
	}
	if strings.Contains(rest, "?") {
		rest = secretQuery.ReplaceAllString(rest, "${1}"+Redacted)
	}
	return rest
}

// isToken recognizes a JSON web token or a bootstrap token. The latter needs a digit, unlike a field path.
func isToken(word string) bool {
	word = strings.TrimRight(word, ".")

	// The report of a fleet has a field path in every finding, so cheap tests come first.
	if strings.HasPrefix(word, "eyJ") {
		return webToken.MatchString(word)
	}
	return len(word) <= len("v")+minTokenLength && bootstrapToken.MatchString(word) && strings.ContainsAny(word, "0123456789")
}

// alphabet is a set of bytes.
type alphabet [256]bool

var tokenAlphabet, base64Alphabet = alphanumericAnd("._-"), alphanumericAnd("+/")

func alphanumericAnd(more string) *alphabet {
	var set alphabet
	for _, c := range []byte("abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789" + more) {
		set[c] = true
	}
	return &set
}

// minTokenLength is the length of a bootstrap token, the shortest secret with a known shape.
const minTokenLength = 23

// redactRuns replaces each run of characters from the alphabet that is secret.
func redactRuns(text string, set *alphabet, isSecret func(string) bool) string {
	return replaceRuns(text, set, func(run string) string {
		if isSecret(run) {
			return Redacted
		}
		return run
	})
}

// replaceRuns passes each long run of characters from the alphabet through replace. A regular expression
// would take seconds on the report of a large fleet.
func replaceRuns(text string, set *alphabet, replace func(run string) string) string {
	var out strings.Builder
	copied := 0
	// Every run that is long enough covers one of these positions, so only those are tried.
	for i := minTokenLength - 1; i < len(text); i += minTokenLength {
		if !set[text[i]] {
			continue
		}
		start := i
		for start > 0 && set[text[start-1]] {
			start--
		}
		for i < len(text) && set[text[i]] {
			i++
		}
		if i-start < minTokenLength {
			continue
		}
		start = skipRestOfEscape(text, start)
		if replacement := replace(text[start:i]); replacement != text[start:i] {
			out.WriteString(text[copied:start] + replacement)
			copied = i
		}
	}
	return out.String() + text[copied:]
}

// skipRestOfEscape moves the start of a run out of an escape such as \n or \u003d. Its letters are no part
// of the secret, and replacing them would break JSON.
func skipRestOfEscape(text string, start int) int {
	switch {
	case start == 0 || text[start-1] != '\\':
		return start
	case text[start] == 'u':
		return start + len("u003d")
	}
	return start + len("n")
}

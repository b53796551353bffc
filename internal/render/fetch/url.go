package fetch

import (
	"net/url"
	"regexp"
	"strings"
	"unicode"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/shell"
)

var (
	// scpLike is git's user@host:path. Without a user, host:5000/path is a registry.
	scpLike = regexp.MustCompile(`^(\w[\w.-]*@[\w.-]+):(.*)$|^([\w.-]+):(\d*[^\d/:].*)$`)
	// plainAuthority has no character on which Go, git, curl and ssh might disagree
	// about where the host begins or ends.
	plainAuthority = regexp.MustCompile(`^(?i:(?:https?|oci)://(?:[\w.~%!$&'()*+,;=:-]*@)?|ssh://(?:\w[\w.+-]*@)?|git://)` +
		`(?:\w[\w.-]*|\[[0-9a-fA-F:.]+\])(?::\d+)?(?:/|$)`)
	userInfo = regexp.MustCompile(`(://|^)[^/\s]*:[^/\s]*@|(://)[^/\s]*@`)
	query    = regexp.MustCompile(`\?[^\s"'/][^\s"']*`)

	defaultPorts = map[string]string{"http": "80", "https": "443", "oci": "443", "ssh": "22", "git": "9418"}
)

// withScheme completes git's scp-like form, and Argo CD's registry URLs without oci://.
func withScheme(raw string) string {
	raw = strings.TrimSpace(raw)
	if strings.Contains(raw, "://") {
		return raw
	}
	if m := scpLike.FindStringSubmatch(raw); m != nil {
		authority, path := m[1]+m[3], m[2]+m[4] // only one of the two alternatives has matched
		return "ssh://" + authority + "/" + strings.TrimPrefix(path, "/")
	}
	return "oci://" + raw
}

// parse parses a chart or git URL. It returns false for one whose host is ambiguous.
func parse(raw string) (*url.URL, bool) {
	raw = withScheme(raw)
	u, err := url.Parse(raw)
	// git takes "@[" for the start of the host wherever it appears.
	return u, err == nil && plainAuthority.MatchString(raw) && !strings.Contains(u.Path+u.RawQuery+u.Fragment, "@[")
}

// Host returns the host of a chart or git URL in lower case, with its port unless that
// is the default. It is empty for a path or a malformed URL.
func Host(rawURL string) string {
	if u, ok := parse(rawURL); ok {
		return hostOf(u)
	}
	return ""
}

func hostOf(u *url.URL) string {
	return strings.TrimSuffix(strings.ToLower(u.Host), ":"+defaultPorts[u.Scheme])
}

// isSameOrigin reports whether two URLs have the same scheme, host and port, however those are spelled.
func isSameOrigin(a, b string) bool {
	first, firstIsValid := parse(a)
	second, secondIsValid := parse(b)
	return firstIsValid && secondIsValid && first.Scheme == second.Scheme && hostOf(first) == hostOf(second)
}

// NormalizeURL returns a key under which the spellings of one repository are equal:
// host and path in lower case, without scheme, credentials and ".git".
func NormalizeURL(rawURL string) string {
	var key string
	if u, ok := parse(rawURL); ok {
		key = strings.ToLower(hostOf(u) + u.Path)
	} else {
		key = withoutCredentials(strings.TrimSpace(rawURL))
	}
	return strings.TrimSuffix(strings.TrimRight(key, "/"), ".git")
}

// plainURL needs no quotes in a shell. No part of it is long enough for the token that some hosts take in the path.
var plainURL = regexp.MustCompile(`^\w{1,15}([-.:/@]+\w{1,15})*/?$`)

// SourceFlag returns the flag that gives a local copy of a URL, for advice. It names the URL if that is safe.
func SourceFlag(rawURL string) string {
	if shown := withoutCredentials(rawURL); plainURL.MatchString(shown) && !HasTokenInPath(shown) && NormalizeURL(shown) == NormalizeURL(rawURL) {
		return shell.Command("--source %s=PATH", shown)
	}
	return "--source URL=PATH"
}

// withoutCredentials also drops queries, which hold the signatures of storage URLs.
func withoutCredentials(text string) string {
	return query.ReplaceAllString(userInfo.ReplaceAllString(text, "$1$2"), "")
}

// printable turns untrusted text into one bounded line without credentials.
func printable(text string) string {
	const maxLength = 1000
	words := strings.FieldsFunc(withoutPathTokens(withoutCredentials(text)), func(r rune) bool { return r == ' ' || !unicode.IsPrint(r) })
	text = strings.Join(words, " ")
	return strings.ToValidUTF8(text[:min(len(text), maxLength)], "")
}

package fetch

import (
	"regexp"
	"slices"
	"strings"
	"unicode"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/mask"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

var (
	// urlInText matches a URL with a scheme, or git's user@host:path.
	urlInText = regexp.MustCompile(`[a-zA-Z][a-zA-Z0-9+]*://[^\s"'` + "`" + `]*[^\s"'` + "`" + `.,:;)]|[\w.-]+@[\w.-]+\.\w+:[\w./~-]*\w`)
	uuid      = regexp.MustCompile(`(?i)^[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}$`)
	longRun   = regexp.MustCompile(`[a-zA-Z0-9]{16,}`)
	// scatteredDigits matches more digits between letters than a name such as cluster-api-provider-k3s has.
	scatteredDigits = regexp.MustCompile(`(?:[a-zA-Z]\d+[a-zA-Z].*){3}`)
)

// isToken reports whether a segment of a URL's path looks generated. Some hosts take their token there, as in
// https://charts.example.com/Hn4sWd8Yc2KfQ7tM/fleet/helm.
func isToken(segment string) bool {
	name, _, _ := strings.Cut(segment, "@") // A digest may follow.
	return uuid.MatchString(name) || scatteredDigits.MatchString(name) || slices.ContainsFunc(longRun.FindAllString(name, -1), isRandom)
}

// isRandom reports whether a long word has a digit, or more capitals than a name such as GoogleCloudPlatform.
func isRandom(word string) bool {
	capitals := len(lists.Filter([]rune(word), unicode.IsUpper))
	return strings.ContainsFunc(word, unicode.IsDigit) || 3*capitals >= len(word)
}

// splitPath returns the part of a URL before its path, with the separator, and then the segments of the path.
func splitPath(rawURL string) (origin string, segments []string) {
	start, separator := 0, "/"
	if i := strings.Index(rawURL, "://"); i >= 0 {
		start = i + len("://")
	} else if scpLike.MatchString(rawURL) {
		separator = ":"
	}
	_, path, hasPath := strings.Cut(rawURL[start:], separator)
	if !hasPath {
		return rawURL, nil
	}
	return strings.TrimSuffix(rawURL, path), strings.Split(path, "/")
}

// HasTokenInPath reports whether the path of a URL seems to hold a credential.
func HasTokenInPath(rawURL string) bool {
	_, segments := splitPath(rawURL)
	return slices.ContainsFunc(segments, isToken)
}

// withoutPathTokens hides the tokens in the paths of a text's URLs.
func withoutPathTokens(text string) string {
	return urlInText.ReplaceAllStringFunc(text, func(rawURL string) string {
		origin, segments := splitPath(rawURL)
		for i, segment := range segments {
			if isToken(segment) {
				segments[i] = mask.Redacted
			}
		}
		return origin + strings.Join(segments, "/")
	})
}

// OnlyHosts shortens each URL in a text to its host, for a text that is published and may quote any URL.
func OnlyHosts(text string) string {
	return urlInText.ReplaceAllStringFunc(text, func(rawURL string) string {
		if host := Host(rawURL); host != "" {
			return host + "/..."
		}
		return mask.Redacted
	})
}

// WithoutLogin returns a URL for the same repository that has no user name, password or query. The user
// git of an SSH address stays, because it is no secret.
func WithoutLogin(rawURL string) string {
	if strings.HasPrefix(withScheme(rawURL), "ssh://git@") {
		return rawURL
	}
	if scp := scpLike.FindStringSubmatch(rawURL); scp != nil && !strings.Contains(rawURL, "://") && scp[1] != "" {
		_, withoutUser, _ := strings.Cut(rawURL, "@")
		return "git@" + withoutUser
	}
	return withoutCredentials(rawURL)
}

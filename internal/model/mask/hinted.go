package mask

import (
	"regexp"
	"slices"
	"strings"
)

// hintedRegexp is a regular expression with a cheap pre-check: every matching text has one of the
// lower-case hints. A large input has too many names and values to run the expression on each.
type hintedRegexp struct {
	pattern *regexp.Regexp
	hints   []string
	// matchHint is strings.Contains or strings.HasSuffix.
	matchHint func(text, hint string) bool
}

func regexpWithHints(pattern string, hints ...string) hintedRegexp {
	return hintedRegexp{regexp.MustCompile(pattern), hints, strings.Contains}
}

func regexpWithSuffixes(pattern string, hints ...string) hintedRegexp {
	return hintedRegexp{regexp.MustCompile(pattern), hints, strings.HasSuffix}
}

func (h hintedRegexp) matches(text string) bool {
	return h.mayMatch(text) && h.pattern.MatchString(text)
}

func (h hintedRegexp) mayMatch(text string) bool {
	return hasHint(strings.ToLower(text), h.hints, h.matchHint)
}

// hasHint takes a text in the same case as the hints.
func hasHint(text string, hints []string, has func(text, hint string) bool) bool {
	return slices.ContainsFunc(hints, func(hint string) bool { return has(text, hint) })
}

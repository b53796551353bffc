package mask

import (
	"regexp"
	"slices"
	"strings"
)

// hinted is an expression with hints, of which every text that it matches has one in some case.
// A large input has too many names and values to try an expression on each.
type hinted struct {
	pattern *regexp.Regexp
	hints   []string
	// has says where in the text a hint is.
	has func(text, hint string) bool
}

func containing(pattern string, hints ...string) hinted {
	return hinted{regexp.MustCompile(pattern), hints, strings.Contains}
}

func endingIn(pattern string, hints ...string) hinted {
	return hinted{regexp.MustCompile(pattern), hints, strings.HasSuffix}
}

func (h hinted) matches(text string) bool { return h.mayMatch(text) && h.pattern.MatchString(text) }

func (h hinted) mayMatch(text string) bool { return hasHint(strings.ToLower(text), h.hints, h.has) }

// hasHint takes a text in lower case.
func hasHint(lower string, hints []string, has func(text, hint string) bool) bool {
	return slices.ContainsFunc(hints, func(hint string) bool { return has(lower, hint) })
}

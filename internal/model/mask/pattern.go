package mask

import (
	"regexp"
	"slices"
	"strings"
)

// credentialPatterns are all places at which free text has a credential that no name identifies.
var credentialPatterns = slices.Concat(anyProgramPatterns, knownProgramPatterns, dataPatterns)

// credentialPattern recognizes a credential by its place. For `curl -u deploy:hunter`, the hint is "curl",
// the pattern captures "deploy:hunter", and locateSecret narrows that to "hunter".
type credentialPattern struct {
	// hints are a cheap pre-check: the result of textForHints contains one of them for every match.
	hints []string
	// pattern has exactly one group.
	pattern *regexp.Regexp
	// locateSecret finds the credential in the group. The span is empty if there is none.
	locateSecret func(group string) span
}

func newPattern(pattern string, secret func(string) span, hints ...string) credentialPattern {
	return credentialPattern{hints: hints, pattern: regexp.MustCompile(pattern), locateSecret: secret}
}

// find returns the spans of the credentials that the pattern matches.
func (p credentialPattern) find(text string) []span {
	var spans []span
	for _, match := range p.pattern.FindAllStringSubmatchIndex(text, -1) {
		start, end := match[2], match[3]
		if startOfItem.MatchString(text[max(0, start-lookBehind):start]) {
			end += len(restOfItem.FindString(text[end:]))
		}
		found := p.locateSecret(text[start:end])
		spans = append(spans, span{start + found.start, start + found.end})
	}
	return spans
}

// In ["racadm", "-p", "correct horse"], a pattern captures only "correct". These expressions recognize an
// item that follows a short option, and the rest of that item.
var (
	startOfItem = regexp.MustCompile(`-\w\\*["'],\s*\\*["']$`)
	restOfItem  = regexp.MustCompile(`^[^"'\\\n]*`)
)

// mayBeIn reports whether the pattern can match. words is the result of textForHints.
func (p credentialPattern) mayBeIn(words string) bool {
	return hasHint(words, p.hints, strings.Contains)
}

// textForHints writes a text in lower case, with spaces in the place of quotes and line ends, and one
// at the start. A hint can then tell the option -p from a name such as eu-prod.
func textForHints(text string) string {
	return " " + strings.Map(spaceForSeparator, strings.ToLower(text))
}

func spaceForSeparator(r rune) rune {
	switch r {
	case '"', '\'', '\t', '\n', '\r', '\f':
		return ' '
	}
	return r
}

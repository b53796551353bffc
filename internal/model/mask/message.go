package mask

import (
	"cmp"
	"regexp"
	"slices"
	"strings"
)

// Message hides the credentials in free text that another program wrote, such as the message of a
// condition or an Event. Pass it the raw text, before any escaping.
//
// It is the strictest of three functions, each of which includes the one before:
//
//	Text     by format      join abcdef.0123456789abcdef
//	Report   by context     secret_id=sunshine
//	Message  by appearance  failed to run enroll Zq41fa09Xk7be2c6d3a
func Message(text string) string { return redactGenerated(Report(text)) }

// Report hides what Text hides, and the values that their context marks as credentials. It is for this
// plugin's own messages, whose commands have commits, digests and paths that the reader needs.
func Report(text string) string {
	text = Text(text)
	return redactSpans(text, spansMarkedAsCredential(text))
}

// redactSpans replaces the spans, which may be unsorted and overlap.
func redactSpans(text string, spans []span) string {
	if len(spans) == 0 {
		return text
	}
	slices.SortFunc(spans, func(a, b span) int { return cmp.Compare(a.start, b.start) })

	var out strings.Builder
	copied := 0
	for _, found := range spans {
		if found.start >= copied {
			out.WriteString(text[copied:found.start] + Redacted)
		}
		copied = max(copied, found.end)
	}
	return out.String() + text[copied:]
}

// spansMarkedAsCredential finds the values that a name, an option or the syntax around them marks as
// credentials, whatever they look like. They may overlap.
func spansMarkedAsCredential(text string) []span {
	return append(credentialSpansWithoutDecoding(text), percentEncodedCredentialSpans(text, maxDepth)...)
}

func credentialSpansWithoutDecoding(text string) []span {
	spans := namedSpans(text)
	words := textForHints(text)
	for _, p := range credentialPatterns {
		if p.mayBeIn(words) {
			spans = append(spans, p.find(text)...)
		}
	}
	return slices.DeleteFunc(spans, func(s span) bool { return s.start == s.end })
}

var nameAlphabet = alphanumericAnd("._-")

// namedSpans finds the values that follow the name of a credential.
func namedSpans(text string) []span {
	if !hasNameHint(text) {
		return nil
	}

	var spans []span
	for at := 0; at < len(text); {
		start := at
		for at < len(text) && nameAlphabet[text[at]] {
			at++
		}
		if at == start {
			at++
			continue
		}
		if value, found := valueOfName(text, span{start, at}); found {
			value = extendTruncatedValue(text, value)
			spans = append(spans, value)
			at = value.end
			if repeated, found := repeatedValue(text, at); found {
				spans = append(spans, repeated)
			}
		}
	}
	return spans
}

var (
	// formatError follows a quoted value that lacks the format of its schema, and quotes it again.
	formatError = regexp.MustCompile(`^\\*": [^"]{0,200}must be of type [\w-]+: `)
	// jsonType is quoted instead of the value if the type is wrong.
	jsonType = regexp.MustCompile(`^(?:string|integer|number|boolean|array|object|null)$`)
)

// repeatedValue finds the second copy of the value that ends at an offset, as in
// `Invalid value: "x": must be of type uuid: "x"`.
func repeatedValue(text string, valueEnd int) (value span, found bool) {
	between := formatError.FindString(text[valueEnd:])
	if between == "" {
		return span{}, false
	}
	value, quoted := valueAt(text, valueEnd+len(between))
	return value, quoted && !jsonType.MatchString(text[value.start:value.end])
}

// valueOfName finds the credential after a word such as "password" or "--token".
func valueOfName(text string, name span) (value span, found bool) {
	m, found := mentionAt(text, name)
	if !found {
		return span{}, false
	}
	if password, isPair := m.passwordOfUser(); isPair {
		return password, true
	}
	return m.value, m.isCredential()
}

// span is a range of bytes in a text.
type span struct{ start, end int }

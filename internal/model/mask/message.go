package mask

import (
	"cmp"
	"regexp"
	"slices"
	"strings"
)

// Message hides the credentials in free text that another program wrote, such as the message
// of a condition or an Event: what Report hides, and the words of a quoted command that look
// generated. Pass it the raw text, before any escaping.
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

// valueOfName finds the credential after a word that names one. A mention is such a name with its
// value.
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

var (
	// userBeforeColon begins user:password. Kubernetes and AWS have colons in the names of users.
	userBeforeColon = regexp.MustCompile(`^[\w.@%+$-]+:`)
	userWithColons  = regexp.MustCompile(`^(?:system|kube|arn|urn|serviceAccount|\d+):|^[^:]*://`)
)

// takesUser reports whether the value may be user:password.
func (m mention) takesUser() bool {
	if m.class == userName {
		return m.syntax == joinedByAssignment
	}
	return m.class == secretName && strings.Contains(strings.ToLower(m.name), "cred")
}

// passwordOfUser finds the password in a value such as that of --creds robot:x.
func (m mention) passwordOfUser() (password span, found bool) {
	if !m.takesUser() {
		return span{}, false
	}

	value := m.valueText()
	user := userBeforeColon.FindString(value)
	if user == "" || userWithColons.MatchString(value) {
		return span{}, false
	}

	password = span{m.value.start + len(user), m.value.end}
	if !m.quoted {
		password, _ = valueAt(m.text, password.start) // it may have quotes of its own
	}
	word := m.text[password.start:password.end]
	return password, len(word) >= minSecretLength && !isVariable(word)
}

var (
	objectName = regexp.MustCompile(`^[a-z0-9][a-z0-9./-]*$`)
	uuid       = regexp.MustCompile(`^(?i:[0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12})$`)
	// filePath has no capitals, unlike base64 that begins with a slash.
	filePath = regexp.MustCompile(`^[.~]{0,2}(?:/[a-z0-9._-]+)+$`)
	// connective matches a word that continues a sentence about a flag: "--password is required".
	connective = regexp.MustCompile(`^(?:is|was|are|or|and|to|for|with|when|if|flag|option|must|cannot|requires|not|in|on|of|since|before)$`)
	// errorChainEnd ends an error chain: "failed to get the password: EOF".
	errorChainEnd = regexp.MustCompile(`^(?:EOF|Unauthorized|Forbidden|NotFound|timeout)$`)
)

// isCredential reports whether the value after a name is a credential. The more certain the name and
// the syntax are, the less the value's appearance matters. So `password=x` is one, but `failed to get
// token: context canceled` and `secret "pull-secret" not found` are not.
func (m mention) isCredential() bool {
	value := m.valueText()
	word := strings.TrimRight(value, ".)")
	switch {
	case word == "", strings.TrimSuffix(word, ":") == Redacted, isVariable(word):
		return false
	case m.class != passwordName && filePath.MatchString(word): // token=/var/run/token
		return false
	case m.class == userName: // only passwordOfUser applies
		return false
	case m.class == keyName: // usually a label's key, so the value must look random
		return m.syntax != joinedBySpace && (looksRandom(word) || isLongNumber(word, minGeneratedLength))
	case m.class == secretName:
		return m.isValueRatherThanSecretName(word)
	case m.syntax == joinedByAssignment:
		return m.class == passwordName || isLongNumber(word, minSecretLength) || !neverSecret.MatchString(word)
	case m.class == credentialIfAssigned: // such as "pass" outside an assignment
		return false
	case m.syntax == joinedByColon:
		return m.isLabelledCredential(word)
	}
	return m.isCredentialInSentence(strings.TrimSuffix(word, ":"))
}

func (m mention) isValueRatherThanSecretName(word string) bool {
	if m.syntax == joinedBySpace {
		word = strings.TrimSuffix(word, ":")
		return !objectName.MatchString(word) && (looksGenerated(word) || looksLikeHumanPassword(word))
	}
	if objectName.MatchString(word) {
		return looksRandom(word) || isLongNumber(word, minCredentialLength)
	}
	if m.syntax == joinedByColon {
		return looksGenerated(word) || looksRandom(word)
	}
	return !isPlainWord(word) || m.quoted && strings.Contains(word, " ")
}

// isLabelledCredential distinguishes `token: x` from a part of an error chain.
func (m mention) isLabelledCredential(word string) bool {
	switch {
	case strings.HasSuffix(word, ":"), errorChainEnd.MatchString(word):
		return false
	case isPlainWord(word), isLongNumber(word, minSecretLength):
		endsWithPassword := m.class == passwordName && !m.moreWordsFollow() // "password: sunshine"
		return endsWithPassword || isLongNumber(word, minCredentialLength)
	}
	return !neverSecret.MatchString(word)
}

// isCredentialInSentence distinguishes "token 6f1c..." from "token expired".
func (m mention) isCredentialInSentence(word string) bool {
	switch {
	case m.quoted && m.class == passwordName:
		return true
	case looksGenerated(word), looksRandom(word), isLongNumber(word, minCredentialLength):
		return true
	case len(word) < minCredentialLength, neverSecret.MatchString(word), isPlainWord(strings.TrimRight(word, "!?")):
		return false
	case strings.EqualFold(m.name, "bearer"):
		return true
	case m.class == passwordName:
		return !strings.HasPrefix(word, "-") && !strings.ContainsAny(word, "/=")
	}
	// A payload's hash and a bootstrap token's id are not secret, and no longer than
	// minGeneratedLength.
	return len(word) > minGeneratedLength && !strings.ContainsAny(word, "./-:=") && strings.ContainsAny(word, digits)
}

const digits = "0123456789"

func isLongNumber(word string, length int) bool { return len(word) >= length && isDigits(word) }

// looksRandom reports whether a word is neither ordinary language nor an object's name.
func looksRandom(word string) bool {
	if uuid.MatchString(word) {
		return true
	}
	if objectName.MatchString(word) && strings.ContainsAny(word, "./-") {
		return false
	}
	return isGeneratedWord(word) || looksLikeHumanPassword(word)
}

// looksLikeHumanPassword reports whether a word follows the usual rules for passwords: it has a letter, a
// digit and a symbol that no name has.
func looksLikeHumanPassword(word string) bool {
	if len(word) < minCredentialLength || strings.ContainsAny(word, " /") {
		return false
	}
	hasLetter := strings.ToLower(word) != strings.ToUpper(word)
	return hasLetter && strings.ContainsAny(word, digits) && strings.ContainsAny(word, passwordSymbols+"@&")
}

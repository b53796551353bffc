package mask

import (
	"regexp"
	"strings"
)

// mention is a name such as "password" in free text, with the value that follows it.
type mention struct {
	// text is the whole message, into which value points.
	text   string
	name   string
	class  nameClass
	syntax joinSyntax
	// value is without its quotes.
	value  span
	quoted bool
}

// joinSyntax is how a text joins a value to a name. A higher one makes a credential more certain.
type joinSyntax int

const (
	// joinedBySpace is a sentence: "token expired".
	joinedBySpace joinSyntax = iota
	// joinedByColon may also be an error chain: "get token: timeout".
	joinedByColon
	// joinedByAssignment leaves no doubt that a value follows: a flag, a variable, a header, a key of
	// YAML or JSON.
	joinedByAssignment
)

// restOfFieldPath follows a name that is a key in a field path, as in variables[password].value or
// data[token]. The path may go on into the value, as in variables[tokens].value[0].
const restOfFieldPath = `\]?(?:\.[\w-]{1,64}|\[[^\]\s]{0,64}\]){0,8}`

// fieldError stands between a name and the value that the API server refuses.
const fieldError = restOfFieldPath + `: (?:Invalid|Unsupported|Duplicate) value: `

var (
	// assignmentSeparator follows the name in the syntax of a program.
	assignmentSeparator = regexp.MustCompile(`^(?:` + strings.Join([]string{
		`\\*["']\]?\s*=>?\s*`,
		`[ \t]*:?=>?[ \t]*`,
		// A block of YAML, a pair of a name and a value, and an error of the API server.
		`: [|>][-+]?(?:\s|\\+n)+`,
		`\\*["']?,?(?:\s|\\+n)*\\*["']?[vV]alue\\*["']?[:=] ?`,
		fieldError,
	}, "|") + `)`)
	fieldErrorSeparator = regexp.MustCompile(`^` + fieldError)
	colonSeparator      = regexp.MustCompile(`^(?:\\*["'] ?)?:[ \t]*`)
	flagSeparator       = regexp.MustCompile(`^(?:\\*["'],\s*|(?:[ \t]|\\\n)+)`)
	sentenceSeparator   = regexp.MustCompile(`^[ \t]+(?:(?:is|was) |(?:provided|given|supplied|for \S+): )?`)
	// scheme begins the value of the header Authorization.
	scheme = regexp.MustCompile(`^(?i:bearer|basic|token|digest|negotiate|ntlm|oauth|ssws|splunk|(?:api-?|shared)?key)\s+`)

	// These match the text before a name: a YAML entry or header, a struct field, and `config set`.
	startOfEntry  = regexp.MustCompile(`(?:\n[ \t]*(?:- )?|(?:-H|--header)[ =]\\*["'])$`)
	startOfField  = regexp.MustCompile(`(?:[{\["']|, )$`)
	configCommand = regexp.MustCompile(`\bconfig(?:ure)? set (?:\S*[:/])?$`)
)

// mayBeginWithSeparator is a cheap pre-check for names that no value follows, as in a path.
func mayBeginWithSeparator(rest string) bool {
	return rest != "" && strings.ContainsAny(rest[:1], "\\\"',:=[] \t\n\r\fvV")
}

// lookBehind is how many bytes before a name are examined.
const lookBehind = 64

// mentionAt parses the value after a word, if the word may name a credential. It tries an assignment, a
// colon, a flag and a sentence, in that order. isCredential then decides whether to hide the value.
func mentionAt(text string, word span) (m mention, found bool) {
	rest := text[word.end:]
	if !mayBeginWithSeparator(rest) {
		return m, false
	}

	before := text[max(0, word.start-lookBehind):word.start]
	m = mention{text: text, name: text[word.start:word.end]}
	if strings.HasSuffix(before, `\`) && m.name[0] == 'n' { // an escaped line end
		before += "\n"
		m.name = m.name[1:]
	}
	before = strings.ReplaceAll(before, `\n`, "\n")

	m.class = classInText(m.name, rest)
	isUserInProse := m.class == userName && !m.isFlag() && !isEnvironmentName(m.name)
	if m.class == ordinaryName || isUserInProse {
		return m, false
	}

	if separator := assignmentSeparator.FindString(rest); separator != "" {
		m.readValue(joinedByAssignment, word.end+len(separator))
		return m, true
	}
	if separator := colonSeparator.FindString(rest); separator != "" {
		m.readAfterColon(before, separator, word.end+len(separator))
		return m, !strings.HasPrefix(rest, ":?") // ${PASSWORD:?}
	}
	if separator := flagSeparator.FindString(rest); separator != "" && (m.isFlag() || configCommand.MatchString(before)) {
		m.readValue(joinedByAssignment, word.end+len(separator))
		return m, m.isArgument()
	}

	separator := sentenceSeparator.FindString(rest)
	m.readValue(joinedBySpace, word.end+len(separator))
	if isQualifiedBy(before, m.name) { // "API key x" says as much as "key: x"
		m.class = keyName
		m.syntax = joinedByColon
	}
	return m, separator != ""
}

// classInText classifies a name that rest follows. In prose a plural seldom precedes a credential, so
// it counts only where the API server quotes a list or map that it refuses.
func classInText(name, rest string) nameClass {
	class := classOf(name)
	singular, isPlural := strings.CutSuffix(name, "s")
	if !isPlural || class != ordinaryName {
		return class
	}
	if ofSingular := classOf(singular); ofSingular != ordinaryName && fieldErrorSeparator.MatchString(rest) {
		return ofSingular
	}
	return ordinaryName
}

func (m mention) valueText() string { return m.text[m.value.start:m.value.end] }

func (m mention) isFlag() bool { return strings.HasPrefix(m.name, "-") }

// isArgument reports whether what follows a flag belongs to it.
func (m mention) isArgument() bool {
	word := m.valueText()
	if switchPrefix.MatchString(m.name) || flagWithoutValue.MatchString(word) {
		return false
	}
	return m.quoted || !connective.MatchString(word)
}

func (m mention) moreWordsFollow() bool { return strings.HasPrefix(m.text[m.value.end:], " ") }

// isQualifiedBy reports whether the preceding word makes "key" or "secret" a credential, as in "API key".
func isQualifiedBy(before, name string) bool {
	if !strings.EqualFold(name, "key") && !strings.EqualFold(name, "secret") {
		return false
	}
	return qualifiedCredential.matches(snakeCase(before + name))
}

// readValue reads the value that starts at an offset.
func (m *mention) readValue(syntax joinSyntax, at int) {
	m.syntax = syntax
	m.value, m.quoted = valueAt(m.text, at)
	if syntax == joinedBySpace || !strings.HasSuffix(strings.ToLower(m.name), "authorization") {
		return
	}

	// Keep the scheme, such as Bearer, visible: it helps to diagnose the failure.
	length := len(scheme.FindString(m.text[m.value.start:]))
	if length == 0 {
		return
	}
	m.syntax = joinedByAssignment
	if m.quoted {
		m.value.start = min(m.value.start+length, m.value.end)
		return
	}
	m.value, m.quoted = valueAt(m.text, m.value.start+length)
}

// readAfterColon reads "name: value", and decides whether it is an assignment (a YAML key, a header or
// a Go field) or only a label in a sentence.
func (m *mention) readAfterColon(before, separator string, at int) {
	m.readValue(joinedByColon, at)
	word := m.valueText()
	switch {
	case m.quoted, strings.HasSuffix(separator, ":"): // token: "x", or Token:x as Go prints a struct
		m.syntax = joinedByAssignment
	case word == "", strings.HasSuffix(word, ":"):
		// No value follows, or the next part of an error chain does.
	case strings.ContainsAny(separator, `"'`): // JSON, or an error about a quoted name
		if isDigits(word) && !m.moreWordsFollow() {
			m.syntax = joinedByAssignment
		}
	case startOfEntry.MatchString(before): // a line of YAML, or a header after -H
		m.syntax = joinedByAssignment
		m.extendOver(restOfEntry)
	case strings.HasPrefix(strings.ToLower(m.name), "x-"), startOfField.MatchString(before) && !m.moreWordsFollow():
		m.syntax = joinedByAssignment
	}
	if strings.HasSuffix(strings.ToLower(m.name), "cookie") {
		m.extendOver(moreCookies)
	}
}

var (
	restOfEntry = regexp.MustCompile(`^(?:[ ,;]+[^\s"'\\#]+)*`)
	moreCookies = regexp.MustCompile(`^(?:; [\w.-]+=[^\s"'\\;\]]*)*`)
)

// extendOver adds the following words to the value if it is certainly a credential, such as a passphrase.
func (m *mention) extendOver(more *regexp.Regexp) {
	if m.class >= credentialIfAssigned && !m.quoted {
		m.value.end += len(more.FindString(m.text[m.value.end:]))
	}
}

var (
	// quotedValue may have escaped quotes, or be cut off.
	quotedValue = regexp.MustCompile(`^(?:\\+"((?:[^"\\]|\\+[^"\\])*)|"((?:[^"\\]|\\.)*)|'([^']*))`)
	// endOfValue follows a value without quotes. Punctuation is a part of a password, unless the
	// text ends there or the next name follows.
	endOfValue = regexp.MustCompile(`[\s\x60]|\\+["'nrtu]|["'](?:\W|$)|[&,;]+(?:[\s"'\\]|$|(?:amp;)?[\w.-]+[=:])|[}\]]+(?:\W|$)|$`)
)

// maxUnquotedLength bounds the search for a value's end, which is repeated for each name within it.
const maxUnquotedLength = 256

// valueAt returns the value that begins at an offset. The span is empty if there is none.
func valueAt(text string, at int) (value span, quoted bool) {
	if strings.HasPrefix(text[at:], "[") {
		at++
	}
	if groups := quotedValue.FindStringSubmatchIndex(text[at:]); groups != nil {
		for i := 2; i < len(groups); i += 2 { // one group for each kind of quote
			if groups[i] >= 0 {
				return span{at + groups[i], at + groups[i+1]}, true
			}
		}
	}

	// These begin a structure or a placeholder, such as "(changed)" and "<nil>".
	if at == len(text) || strings.ContainsRune(`()<>{}[]&,;`, rune(text[at])) {
		return span{at, at}, false
	}
	return span{at, endOfUnquoted(text[:min(len(text), at+maxUnquotedLength)], at)}, false
}

func endOfUnquoted(text string, at int) int { return at + endOfValue.FindStringIndex(text[at:])[0] }

// extendTruncatedValue extends a value that valueAt may have cut.
func extendTruncatedValue(text string, value span) span {
	if value.end-value.start == maxUnquotedLength {
		value.end = endOfUnquoted(text, value.end)
	}
	return value
}

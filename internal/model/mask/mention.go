package mask

import "strings"

// mention is a name such as "password" in free text, with the value that follows it.
type mention struct {
	// text is the whole message, into which value points.
	text string
	name string
	// class says how surely the name means a credential: "password" does, and "key" seldom.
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

// lookBehind is how many bytes before a name are examined.
const lookBehind = 64

// mentionAt parses the value after a word of an error message, if the word may name a credential. It tries
// these forms in turn, and isCredential then decides whether to hide the value:
//
//	an assignment  password=x
//	a colon        "password": "x", or failed to get token: timeout
//	a flag         --password x
//	a sentence     the password is x, or token expired
func mentionAt(text string, word span) (m mention, found bool) {
	rest := text[word.end:]
	if !mayBeginWithSeparator(rest) {
		return mention{}, false
	}

	before, name := nameWithContext(text, word)
	m = mention{text: text, name: name, class: classInText(name, rest)}
	isUserInProse := m.class == userName && !m.isFlag() && !isEnvironmentName(m.name)
	if m.class == ordinaryName || isUserInProse {
		return m, false
	}

	if separator := assignmentSeparator.FindString(rest); separator != "" {
		return m.withValue(joinedByAssignment, word.end+len(separator)), true
	}
	if separator := colonSeparator.FindString(rest); separator != "" {
		isShellExpansion := strings.HasPrefix(rest, ":?") // ${PASSWORD:?}
		return m.withValueAfterColon(before, separator, word.end+len(separator)), !isShellExpansion
	}
	if separator := flagSeparator.FindString(rest); separator != "" && (m.isFlag() || configCommand.MatchString(before)) {
		m = m.withValue(joinedByAssignment, word.end+len(separator))
		return m, m.isArgument()
	}

	separator := sentenceSeparator.FindString(rest)
	m = m.withValue(joinedBySpace, word.end+len(separator))
	if isQualifiedBy(before, m.name) { // "API key x" says as much as "key: x"
		m.class = keyName
		m.syntax = joinedByColon
	}
	return m, separator != ""
}

// nameWithContext returns a word and the text before it, with escaped line ends decoded. In a quoted file,
// `\npassword` is a line end and "password", although the word that was found is "npassword".
func nameWithContext(text string, word span) (before, name string) {
	before = text[max(0, word.start-lookBehind):word.start]
	name = text[word.start:word.end]
	if strings.HasSuffix(before, `\`) && name[0] == 'n' {
		before += "\n"
		name = name[1:]
	}
	return strings.ReplaceAll(before, `\n`, "\n"), name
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

// isArgument reports whether the word after a flag is its argument. It is not in `--disabled-password core`,
// `--token --site` or "--password is required".
func (m mention) isArgument() bool {
	word := m.valueText()
	if booleanFlagPrefix.MatchString(m.name) || flagWithoutValue.MatchString(word) {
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

// withValue completes the mention with the value that starts at an offset.
func (m mention) withValue(syntax joinSyntax, at int) mention {
	m.syntax = syntax
	m.value, m.quoted = valueAt(m.text, at)
	if syntax != joinedBySpace && strings.HasSuffix(strings.ToLower(m.name), "authorization") {
		return m.withoutAuthScheme()
	}
	return m
}

// withoutAuthScheme narrows the value of "Authorization: Bearer x" to x. The scheme helps to diagnose the
// failure, and proves that this is a header and not a sentence.
func (m mention) withoutAuthScheme() mention {
	length := len(scheme.FindString(m.text[m.value.start:]))
	if length == 0 {
		return m
	}
	m.syntax = joinedByAssignment
	if m.quoted {
		m.value.start = min(m.value.start+length, m.value.end)
	} else {
		m.value, m.quoted = valueAt(m.text, m.value.start+length)
	}
	return m
}

package mask

import (
	"regexp"
	"strings"
)

// withValueAfterColon completes a mention of the form "name: value". The value of an assignment is hidden
// more readily than a word of a sentence, so it also decides which of the two this is.
//
// before is the text before the name, separator is the colon with its quotes and spaces, and at is the
// offset of the value.
func (m mention) withValueAfterColon(before, separator string, at int) mention {
	m = m.withValue(joinedByColon, at)
	meaning := m.meaningOfColon(before, separator)
	if meaning != colonInSentence {
		m.syntax = joinedByAssignment
	}
	if meaning == colonAssignsLine {
		m.value = m.valueExtendedOver(restOfEntry)
	}
	if strings.HasSuffix(strings.ToLower(m.name), "cookie") {
		m.value = m.valueExtendedOver(moreCookies)
	}
	return m
}

// colonMeaning is what the colon after a name such as "token" does in an error message.
type colonMeaning int

const (
	colonInSentence  colonMeaning = iota // failed to get token: context deadline exceeded
	colonAssignsWord                     // login {username: robot, token: x}
	colonAssignsLine                     // a line of YAML, or a header after -H, whose value may have spaces
)

func (m mention) meaningOfColon(before, separator string) colonMeaning {
	word := m.valueText()
	switch {
	case m.quoted, strings.HasSuffix(separator, ":"): // token: "x", or Token:x as Go prints a struct
		return colonAssignsWord
	case word == "", strings.HasSuffix(word, ":"): // failed to get token: oauth2: ...
		return colonInSentence
	case strings.ContainsAny(separator, `"'`): // The name is quoted, but the value is not.
		if isJSONNumber := isDigits(word) && !m.moreWordsFollow(); isJSONNumber {
			return colonAssignsWord
		}
		return colonInSentence // failed to get secret "bootstrap-token": NotFound
	case startOfEntry.MatchString(before):
		return colonAssignsLine
	case strings.HasPrefix(strings.ToLower(m.name), "x-"): // request had X-Api-Key: x and no body
		return colonAssignsWord
	case startOfField.MatchString(before) && !m.moreWordsFollow():
		return colonAssignsWord
	}
	return colonInSentence
}

var (
	// startOfEntry ends the text before a key of YAML, or before a header that is passed to curl.
	startOfEntry = regexp.MustCompile(`(?:\n[ \t]*(?:- )?|(?:-H|--header)[ =]\\*["'])$`)
	// startOfField ends the text before a field of a struct or map on one line.
	startOfField = regexp.MustCompile(`(?:[{\["']|, )$`)

	restOfEntry = regexp.MustCompile(`^(?:[ ,;]+[^\s"'\\#]+)*`)
	moreCookies = regexp.MustCompile(`^(?:; [\w.-]+=[^\s"'\\;\]]*)*`)
)

// valueExtendedOver adds the following words to an unquoted value, as a passphrase needs. It does not for
// a name that often precedes something harmless, such as "key" or "secret".
func (m mention) valueExtendedOver(more *regexp.Regexp) span {
	value := m.value
	if m.class >= credentialIfAssigned && !m.quoted {
		value.end += len(more.FindString(m.text[value.end:]))
	}
	return value
}

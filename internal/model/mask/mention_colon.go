package mask

import (
	"regexp"
	"strings"
)

// withValueAfterColon finds the value for a mention of a name such as "token" in free text, where a colon follows
// the name. The colon may assign a credential, or only continue an error message. The result records which,
// because an assigned value is hidden more readily.
//
// In `login {token: x}`, before is `login {`, separator is `: `, and valueOffset points at x.
func (m mention) withValueAfterColon(before, separator string, valueOffset int) mention {
	m = m.withValue(joinedByColon, valueOffset)
	switch m.meaningOfColon(before, separator) {
	case colonInSentence:
	case colonAssignsWord:
		m.syntax = joinedByAssignment
	case colonAssignsLine:
		m.syntax = joinedByAssignment
		m.value = m.valueExtendedOver(restOfEntry)
	}
	if strings.HasSuffix(strings.ToLower(m.name), "cookie") { // Cookie: a=1; b=2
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
		if isDigits(word) && !m.moreWordsFollow() { // It is a number in JSON.
			return colonAssignsWord
		}
		return colonInSentence // failed to get secret "bootstrap-token": NotFound
	case startOfEntry.MatchString(before):
		return colonAssignsLine
	case strings.HasPrefix(strings.ToLower(m.name), "x-"): // request had X-Api-Key: x and no body
		return colonAssignsWord
	case startOfField.MatchString(before) && !m.moreWordsFollow(): // {username: robot, token: x}
		return colonAssignsWord
	}
	return colonInSentence
}

var (
	// startOfEntry ends the text before a key of YAML, or before a header that is passed to curl.
	startOfEntry = regexp.MustCompile(`(?:\n[ \t]*(?:- )?|(?:-H|--header)[ =]\\*["'])$`)
	// startOfField ends the text before a field of a struct or map on one line.
	startOfField = regexp.MustCompile(`(?:[{\["']|, )$`)

	// restOfEntry matches further words, up to a quote, a comment or the end of the line.
	restOfEntry = regexp.MustCompile(`^(?:[ ,;]+[^\s"'\\#]+)*`)
	moreCookies = regexp.MustCompile(`^(?:; [\w.-]+=[^\s"'\\;\]]*)*`)
)

// valueExtendedOver adds the following words to an unquoted value, as a passphrase needs. It does not for
// a name that often precedes something harmless, such as "key" or "secret".
func (m mention) valueExtendedOver(more *regexp.Regexp) span {
	value := m.value
	nameMeansCredential := m.class >= credentialIfAssigned // A greater class is surer.
	if nameMeansCredential && !m.quoted {
		value.end += len(more.FindString(m.text[value.end:]))
	}
	return value
}

package mask

import (
	"regexp"
	"strings"
)

// isCredential decides whether to hide the value that follows a name such as "token" in an error message.
// It weighs how surely the name means a credential (m.class), and how surely the syntax assigns a value to
// it (m.syntax). The less certain they are, the more the value itself must look like a credential:
//
//	password=sunshine                          hidden, although it is a plain word
//	the token Zq3c8eacf9ecee37Kx is expired    hidden, because it looks generated
//	token expired                              shown
//	secret "token-workers-c3481e6f" not found  shown, because it is the name of an object
func (m mention) isCredential() bool {
	word := strings.TrimRight(m.valueText(), ".)")
	if word == "" || strings.TrimSuffix(word, ":") == Redacted || isVariable(word) {
		return false
	}
	if m.class != passwordName && filePath.MatchString(word) { // token=/var/run/token
		return false
	}

	switch m.class {
	case ordinaryName, userName:
		return false
	case keyName: // It is usually the key of a label.
		return m.syntax != joinedBySpace && (looksLikeCredential(word) || isLongNumber(word, minKeyDigits))
	case secretName:
		return m.isValueRatherThanSecretName(word)
	case credentialIfAssigned: // pass=x, but not "pass --fetch"
		return m.syntax == joinedByAssignment && m.isAssignedCredential(word)
	case tokenName, passwordName:
		return m.isTokenOrPassword(word)
	}
	return false
}

// The less surely the context means a credential, the more digits a number needs to be hidden.
const (
	minPINDigits   = minSecretLength     // token=4821
	minTokenDigits = minCredentialLength // token 482193
	minKeyDigits   = minGeneratedLength  // key=48219375
)

// isValueRatherThanSecretName judges the word after "secret", which is usually the name of a Secret.
func (m mention) isValueRatherThanSecretName(word string) bool {
	switch {
	case m.syntax == joinedBySpace: // A Secret may have a random name, so every valid name is shown.
		word = strings.TrimSuffix(word, ":")
		return !objectName.MatchString(word) && (hasRandomAlphanumerics(word) || looksLikeHumanPassword(word))
	case objectName.MatchString(word): // --secret=84629173, but not secret=kubeconfig
		return looksLikeCredential(word) || isLongNumber(word, minTokenDigits)
	case m.syntax == joinedByColon: // The word may be the start of an error.
		return mayContainCredential(word)
	}
	isPassphrase := m.quoted && strings.Contains(word, " ")
	return isPassphrase || !isPlainWord(word)
}

func (m mention) isTokenOrPassword(word string) bool {
	if m.syntax == joinedByAssignment {
		return m.isAssignedCredential(word)
	}
	if m.syntax == joinedByColon {
		return m.isCredentialAfterColon(word)
	}
	return m.isCredentialInSentence(strings.TrimSuffix(word, ":"))
}

// isAssignedCredential accepts everything but settings such as automountServiceAccountToken=false.
func (m mention) isAssignedCredential(word string) bool {
	isPIN := isLongNumber(word, minPINDigits) // neverSecret would take 4821 for a quantity.
	return m.class == passwordName || isPIN || !neverSecret.MatchString(word)
}

// isCredentialAfterColon distinguishes `token: x` from "failed to get token: context deadline exceeded".
func (m mention) isCredentialAfterColon(word string) bool {
	switch {
	case strings.HasSuffix(word, ":"), errorChainEnd.MatchString(word):
		return false
	case isLongNumber(word, minTokenDigits):
		return true
	case isPlainWord(word), isLongNumber(word, minPINDigits): // It may begin an error, or be its code.
		return m.class == passwordName && !m.moreWordsFollow() // "password: sunshine"
	}
	return !neverSecret.MatchString(word)
}

// isCredentialInSentence distinguishes "token 6f1c..." from "token expired".
func (m mention) isCredentialInSentence(word string) bool {
	switch {
	case m.quoted && m.class == passwordName: // password "correct horse" is wrong
		return true
	case mayContainCredential(word), isLongNumber(word, minTokenDigits):
		return true
	case len(word) < minCredentialLength, neverSecret.MatchString(word), isPlainWord(strings.TrimRight(word, "!?")):
		return false
	}

	// The word is neither random nor ordinary language, like hunter2. So the name decides.
	if strings.EqualFold(m.name, "bearer") {
		return true
	}
	if m.class == passwordName {
		isFlagOrPathOrSetting := strings.HasPrefix(word, "-") || strings.ContainsAny(word, "/=")
		return !isFlagOrPathOrSetting
	}
	isShortID := len(word) <= minGeneratedLength // A payload's hash and a bootstrap token's id are not secret.
	return !isShortID && !strings.ContainsAny(word, "./-:=") && strings.ContainsAny(word, digits)
}

// mayContainCredential is wider than looksLikeCredential: a random run of letters and digits anywhere in the
// word is enough, even if the word could be the name of an object.
func mayContainCredential(word string) bool {
	return hasRandomAlphanumerics(word) || looksLikeCredential(word)
}

// looksLikeCredential accepts a UUID, and a word that a generator or a person seems to have made as a password.
// It rejects the name of an object with a random part, such as token-workers-c3481e6f.
func looksLikeCredential(word string) bool {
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

const digits = "0123456789"

func isLongNumber(word string, length int) bool { return len(word) >= length && isDigits(word) }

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

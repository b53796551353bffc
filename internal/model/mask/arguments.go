package mask

import (
	"regexp"
	"strings"
)

// A regular expression captures a word that may hold a credential, such as the argument of `curl -u`. Each
// function of this file returns the span of such a word that must be hidden, or an empty span if the word
// is harmless.

func wholeGroup(group string) span { return span{0, len(group)} }

// wholeArgument selects an argument without its opening quote, unless it is a variable or the next option.
func wholeArgument(word string) span {
	value := unquoted(word)
	if strings.HasPrefix(word, "--") || isVariable(value) {
		return span{}
	}
	return span{len(word) - len(value), len(word)}
}

func unquoted(word string) string { return strings.TrimLeft(word, `\"'`) }

var shellVariable = regexp.MustCompile(`^\$(?:[A-Z_]+$|[{(])`)

func isVariable(word string) bool { return shellVariable.MatchString(word) }

var ports = regexp.MustCompile(`^\d{1,5}(?::\d{1,5})?$`)

// argumentUnlessPortOrPath is for an option that has other meanings too: `psql -U kine -p 5432`.
func argumentUnlessPortOrPath(word string) span {
	value := unquoted(word)
	if len(value) < minSecretLength || ports.MatchString(value) || filePath.MatchString(value) || flagWithoutValue.MatchString(value) {
		return span{}
	}
	return wholeArgument(word)
}

// argumentUnlessOption is for an argument that a command may lack: `openssl passwd -6 -stdin`.
func argumentUnlessOption(word string) span {
	if strings.ContainsAny(word[:1], "-<>") {
		return span{}
	}
	return wholeArgument(word)
}

// argumentUnlessPlainWord is for a place at which a sentence may go on: "vault login failed".
func argumentUnlessPlainWord(word string) span {
	isSetting := strings.Contains(strings.TrimRight(word, "="), "=")
	if isSetting || strings.HasPrefix(word, "-") || isPlainWord(strings.TrimRight(word, ":,")) {
		return span{}
	}
	return wholeArgument(word)
}

func afterColon(word string) span {
	user, password, found := strings.Cut(word, ":")
	if !found || isVariable(password) {
		return span{}
	}
	return span{len(user) + len(":"), len(word)}
}

// passwordAfterUser selects the password of user:password. It leaves other values with a colon, such as
// 1000:1000, system:admin or a URL.
func passwordAfterUser(word string) span {
	password := afterColon(word)
	if password.end-password.start < minSecretLength || userWithColons.MatchString(unquoted(word)) {
		return span{}
	}
	return password
}

// passwordOrToken hides the password of user:password or, if that is empty, the user, which is then a token.
func passwordOrToken(word string) span {
	if user, password, found := strings.Cut(word, ":"); found && password == "" {
		return wholeArgument(user)
	}
	return afterColon(word)
}

// notUserinfo is an image with a tag and a digest, such as pause:3.10@sha256:..., or a member of
// a policy of Google Cloud.
var notUserinfo = regexp.MustCompile(`@sha(?:1|256|384|512):$|^(?:mailto|serviceAccount|system|arn|urn):`)

func passwordBeforeHost(address string) span {
	if notUserinfo.MatchString(address) {
		return span{}
	}
	return afterColon(address[:strings.LastIndexByte(address, '@')])
}

package mask

import (
	"path"
	"regexp"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

// No pattern finds every credential in free text. This file finds them by a document's structure: in a
// command that is written as a list, or in a field next to a credential's name.

// commandLine is a list of arguments, joined.
type commandLine struct {
	text string
	// starts has the offset of each argument.
	starts []int
}

func joinCommand(program string, words []string, format func(word string) string) commandLine {
	var text strings.Builder
	text.WriteString(program)
	starts := make([]int, len(words))
	for i, word := range words {
		starts[i] = text.Len()
		text.WriteString(format(word))
	}
	return commandLine{text.String(), starts}
}

func asListItem(word string) string { return `"` + word + `", ` }

func asShellWord(word string) string {
	if word == "" || strings.ContainsAny(word, " \t;|&") {
		return `"` + word + `" `
	}
	return word + " "
}

// argumentSecret is a credential, and the whole argument that has it.
type argumentSecret struct{ value, argument string }

// secretsInCommand treats a list as a command line, and returns its credentials.
func secretsInCommand(words []string) []argumentSecret {
	var lines []commandLine
	if len(words) > 1 && words[0] != "" {
		lines = append(lines, joinCommand("", words, asShellWord))
	}
	// In this form, what follows a flag is certainly its argument, even if it is a plain word.
	if slices.ContainsFunc(words, isFlag) {
		lines = append(lines, joinCommand(asListItem("program"), words, asListItem))
	}

	var found []argumentSecret
	for _, line := range lines {
		for _, value := range spansMarkedAsCredential(line.text) {
			// The credential is in the last argument that starts at or before it.
			next, _ := slices.BinarySearch(line.starts, value.start+1)
			found = append(found, argumentSecret{line.text[value.start:value.end], words[max(0, next-1)]})
		}
	}
	return found
}

func isFlag(word string) bool {
	return strings.HasPrefix(word, "-") && flagWithoutValue.MatchString(word)
}

// bareName is the name of a flag, a header, a variable or a prompt.
var bareName = regexp.MustCompile(`^-{0,2}[A-Za-z][\w.-]{0,63}( [A-Za-z]+){0,2}[:=]?$`)

// NamesCredential reports whether a field says that a value beside it is a credential, as
// {flag: --password} does. One such as {secretName: registry-token} names an object instead.
func NamesCredential(key, text string) bool {
	if !mayNameCredential(text) || !bareName.MatchString(text) {
		return false
	}
	if roleOf(key).underSecretName || switchPrefix.MatchString(text) {
		return false
	}

	switch strings.ToLower(text) {
	case "basic", "auth": // a tier, or the name of a pool
		return false
	case "secret":
		return key != "kind"
	}
	return roleOf(text).class >= credentialIfAssigned || roleOf(text).class == secretName && isFlag(text)
}

// isFileOfCredential reports whether a field is the path in {path: /etc/agent/token, content: x}.
func isFileOfCredential(key string, object model.Value) bool {
	if key != "path" || !object.Find("content").Exists() {
		return false
	}
	return NamesCredential(key, path.Base(object.Find(key).Text()))
}

// collectBesideCredentialName adds the values of a map in which another field names a credential. If
// the map has a schema, it adds only the field called "value".
func (c *collector) collectBesideCredentialName(object model.Value, r fieldRole) {
	var namingKeys []string
	for key, field := range object.Fields() {
		if NamesCredential(key, field.Text()) || isFileOfCredential(key, object) {
			namingKeys = append(namingKeys, key)
		}
	}
	if len(namingKeys) == 0 {
		return
	}

	for key, field := range object.Fields() {
		isTheName := len(namingKeys) == 1 && namingKeys[0] == key
		if isTheName || !r.mayHoldCredentialNamedBeside(key) {
			continue
		}
		c.collectNamedValue(field, r)
	}
}

// collectNamedValue adds the texts of a value at any depth, except references such as secretKeyRef.
func (c *collector) collectNamedValue(v model.Value, r fieldRole) {
	c.secrets.Add(v.Text())
	for _, item := range v.Items() {
		c.collectNamedValue(item, r)
	}
	for key, field := range v.Fields() {
		if r.mayHoldCredentialNamedBeside(key) {
			c.collectNamedValue(field, r)
		}
	}
}

func (r fieldRole) mayHoldCredentialNamedBeside(key string) bool {
	if isPairValue(key) {
		return true
	}
	identifies := roleOf(key).isReference || key == "key" || key == "apiVersion"
	return r.schemaless && !identifies
}

package mask

import (
	"path"
	"regexp"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

// No pattern finds every credential in free text. This file hides values by where they stand:
// in a command that is written as a list, or beside a credential's name.

// commandLine is a list of arguments, joined.
type commandLine struct {
	text string
	// starts has the offset of each argument.
	starts []int
}

func join(program string, words []string, write func(word string) string) commandLine {
	var text strings.Builder
	text.WriteString(program)
	starts := make([]int, len(words))
	for i, word := range words {
		starts[i] = text.Len()
		text.WriteString(write(word))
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

// secretsInCommand reads a list as the command line that it may be.
func secretsInCommand(words []string) []argumentSecret {
	var lines []commandLine
	if len(words) > 1 && words[0] != "" {
		lines = append(lines, join("", words, asShellWord))
	}
	// In this form, what follows a flag is certainly its argument, even if it is a plain word.
	if slices.ContainsFunc(words, isFlag) {
		lines = append(lines, join(asListItem("program"), words, asListItem))
	}

	var found []argumentSecret
	for _, line := range lines {
		for _, value := range markedSpans(line.text) {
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
	if !mayHaveClass(text) || !bareName.MatchString(text) {
		return false
	}
	if roleOf(key).secret || switchPrefix.MatchString(text) {
		return false
	}

	switch strings.ToLower(text) {
	case "basic", "auth": // a tier, or the name of a pool
		return false
	case "secret":
		return key != "kind"
	}
	return roleOf(text).class >= settingName || roleOf(text).class == secretName && isFlag(text)
}

// isFileOfCredential reports whether a field is the path in {path: /etc/agent/token, content: x}.
func isFileOfCredential(key string, object model.Value) bool {
	if key != "path" || !object.Find("content").Exists() {
		return false
	}
	return NamesCredential(key, path.Base(object.Find(key).Text()))
}

// besideCredentialName takes the values of a map in which another field names a credential. Where
// a schema says what the fields mean, that is only the one called "value".
func (c *collector) besideCredentialName(object model.Value, r role) {
	var naming []string
	for key, field := range object.Fields() {
		if NamesCredential(key, field.Text()) || isFileOfCredential(key, object) {
			naming = append(naming, key)
		}
	}
	if len(naming) == 0 {
		return
	}

	for key, field := range object.Fields() {
		isTheName := len(naming) == 1 && naming[0] == key
		if isTheName || !r.mayHoldNamedValue(key) {
			continue
		}
		c.namedValue(field, r)
	}
}

// namedValue takes the texts of a value at any depth, but not those of a reference such as secretKeyRef.
func (c *collector) namedValue(v model.Value, r role) {
	c.secrets.Add(v.Text())
	for _, item := range v.Items() {
		c.namedValue(item, r)
	}
	for key, field := range v.Fields() {
		if r.mayHoldNamedValue(key) {
			c.namedValue(field, r)
		}
	}
}

func (r role) mayHoldNamedValue(key string) bool {
	if isPairValue(key) {
		return true
	}
	identifies := roleOf(key).reference || key == "key" || key == "apiVersion"
	return r.freeForm && !identifies
}

package mask

import (
	"cmp"
	"encoding/base64"
	"maps"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

// NotShown replaces a value in a message of admission or of an API server.
const NotShown = "(not shown)"

const (
	// minSecretLength is the shortest text that can reveal something about a secret.
	minSecretLength = 4
	// minSecretWordLength is the same for one word of a longer value.
	minSecretWordLength = 12
)

var letterRun = regexp.MustCompile(`[\pL\pN]+`)

func longestFirst(a, b string) int { return cmp.Or(cmp.Compare(len(b), len(a)), cmp.Compare(a, b)) }

// Replace removes values from a message that a library wrote. It also finds them quoted, in base64, and line by line.
func Replace(message string, values []string, replacement string) string {
	forms := printedForms(values)
	slices.SortFunc(forms, longestFirst) // so that a value is replaced before any part of it

	// A short form is replaced only as a whole word. Hiding "a" inside every word would garble the message
	// and reveal the value.
	var oldNewPairs []string
	shortWords := map[string]bool{}
	for _, form := range forms {
		if len(form) >= minSecretLength {
			oldNewPairs = append(oldNewPairs, form, replacement)
		} else {
			shortWords[letterRun.FindString(form)] = true
		}
	}

	message = strings.NewReplacer(oldNewPairs...).Replace(message)
	return letterRun.ReplaceAllStringFunc(message, func(word string) string {
		if shortWords[word] {
			return replacement
		}
		return word
	})
}

// printedForms returns the ways in which a message may quote the values, or parts of them.
func printedForms(values []string) []string {
	var forms []string
	for _, value := range values {
		quoted := strconv.Quote(value)
		forms = append(forms, quoted[1:len(quoted)-1], base64.StdEncoding.EncodeToString([]byte(value)))
		for line := range strings.Lines(value) {
			forms = append(forms, strings.TrimSpace(line))
		}
		for word := range strings.FieldsSeq(value) {
			if len(word) >= minSecretWordLength {
				forms = append(forms, word)
			}
		}
	}
	return forms
}

// Variables undoes a substitution. names maps each substituted value to its variable, so with
// {"hunter2": "PASSWORD"}, hunter2 becomes ${PASSWORD}. Very short values and booleans stay. Users'
// approvals store a digest of the result, so it must not change.
func Variables(text string, names map[string]string) string {
	for _, value := range slices.SortedFunc(maps.Keys(names), longestFirst) {
		if len(value) >= minSecretLength && value != "true" && value != "false" {
			text = strings.ReplaceAll(text, value, "${"+names[value]+"}")
		}
	}
	return text
}

var (
	// publicKeys are fields whose values are never secret.
	publicKeys = []string{"apiGroup", "apiVersion", "arch", "class", "clusterName", "kind", "name", "namespace", "strategy", "type", "upgradeType", "version"}
	// printedObject matches an object or a diff that a webhook prints.
	printedObject = regexp.MustCompile(`(?s)[\w.&*\[\]]*\{.*\}|map\[.*\]|\n.*`)
)

// Objects removes the values of objects from a message that a library wrote. Any field of a provider
// may hold a credential, so only those of a few known keys stay.
func Objects(message string, objects ...*model.Object) string {
	var values []string
	for _, o := range objects {
		if o != nil {
			values = appendValues(values, "", o.Find("spec"))
			values = appendValues(values, "", o.Find("metadata", "annotations"))
		}
	}
	return printedObject.ReplaceAllString(Replace(message, values, NotShown), NotShown)
}

func appendValues(values []string, key string, v model.Value) []string {
	for key, field := range v.Fields() {
		values = appendValues(values, key, field)
	}
	for _, item := range v.Items() {
		values = appendValues(values, key, item)
	}
	if text := v.Text(); len(text) >= minSecretLength && v.Tag() != "!!bool" && !slices.Contains(publicKeys, key) {
		values = append(values, text)
	}
	return values
}

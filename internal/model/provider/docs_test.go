package provider

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestSentenceOf(t *testing.T) {
	for message, want := range map[string]string{
		"cannot be disabled":                          "The field cannot be disabled.",
		"field is immutable":                          "The field is immutable.",
		"it cannot change from SystemAssigned":        "The field cannot change from SystemAssigned.",
		"the IP family cannot change":                 "The IP family cannot change.",
		"an add-on cannot be removed":                 "An add-on cannot be removed.",
		"cannot change the IP ranges of an interface": "An edit cannot change the IP ranges of an interface.",
	} {
		t.Run(message, func(t *testing.T) { assert.Equal(t, want, sentenceOf(message)) })
	}
}

func TestNotesOfTablesAreSentences(t *testing.T) {
	for _, p := range builtinCatalog().providers {
		for _, k := range p.Kinds {
			for _, row := range k.tableRows() {
				note := strings.SplitN(strings.TrimSuffix(row, " |\n"), " | ", 3)[2]
				if note != "" {
					assert.Regexp(t, `^[^a-z].*\.$`, note, k.Name)
				}
			}
		}
	}
}

// Package textedit edits manifests for tests.
//
// Unlike strings.Replace, its functions panic if the text to replace is missing. An edit that matches
// nothing would otherwise leave a test of "nothing rolls" passing. They take no testing.T, because
// tables and package variables call them.
package textedit

import (
	"fmt"
	"slices"
	"strings"
)

// First takes pairs of old and new text, and replaces the first occurrence of each old text.
// Each pair edits the result of the previous pair.
func First(text string, oldAndNew ...string) string {
	for pair := range slices.Chunk(oldAndNew, 2) {
		mustContain(text, pair[0])
		text = strings.Replace(text, pair[0], pair[1], 1)
	}
	return text
}

// All takes pairs of old and new text, and replaces all occurrences in one pass, as a
// strings.Replacer does.
func All(text string, oldAndNew ...string) string {
	for pair := range slices.Chunk(oldAndNew, 2) {
		mustContain(text, pair[0])
	}
	return strings.NewReplacer(oldAndNew...).Replace(text)
}

func mustContain(text, old string) {
	if !strings.Contains(text, old) {
		panic(fmt.Sprintf("cannot replace %q, which is not in this text:\n%s", old, text))
	}
}

package mask

import (
	"slices"
	"strings"
)

// secretsInCommand returns the credentials in a list such as a container's args. The search for credentials
// works on text, so the list [--password, x] is joined in the two ways in which messages print commands:
//
//	--password x
//	"program", "--password", "x",
func secretsInCommand(words []string) []argumentSecret {
	var lines []commandLine
	if len(words) > 1 && words[0] != "" {
		lines = append(lines, joinCommand("", words, asShellWord))
	}
	// In the second form, what follows a flag is certainly its argument, even if it is a plain word. The
	// made-up program is there because the patterns expect a word before the first flag.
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

// argumentSecret is a credential, and the whole argument that has it.
type argumentSecret struct{ value, argument string }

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

func isFlag(word string) bool {
	return strings.HasPrefix(word, "-") && flagWithoutValue.MatchString(word)
}

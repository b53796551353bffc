package workdir

import (
	"regexp"
	"strings"
)

var plainShellWord = regexp.MustCompile(`^[\w@%+=:,./-][\w@%+=:,./~-]*$`)

// ShellQuote quotes a word for a POSIX shell, if necessary.
func ShellQuote(word string) string {
	if plainShellWord.MatchString(word) {
		return word
	}
	return "'" + strings.ReplaceAll(word, "'", `'\''`) + "'"
}

// ShellSuffix quotes arguments for the end of a command, each after a space.
func ShellSuffix(args []string) string {
	var suffix strings.Builder
	for _, arg := range args {
		suffix.WriteString(" " + ShellQuote(arg))
	}
	return suffix.String()
}

// Package shell builds the commands that the plugin prints for users to paste into a POSIX shell. Names in
// them come from pull requests and dumps, so a name must never become shell code or a flag.
// TestCommandsAreBuiltByPackageShell fails if other code joins a command with a value.
package shell

import (
	"regexp"
	"strconv"
	"strings"
)

// Command returns a command in which each %s of the format is replaced by the next value, quoted if necessary:
//
//	Command("kubectl get clusterclass %s -n %s", "c$(id)", "prod") // kubectl get clusterclass 'c$(id)' -n prod
//
// The format must be a constant. A %s may be part of a word, as in "job/%s", but must not stand within quotes.
// Quotes would not stop a program from taking the name --all for a flag, so that becomes ./--all, which
// is the same file and the name of no object.
func Command(format string, values ...string) string {
	var command strings.Builder
	for _, value := range values {
		before, after, _ := strings.Cut(format, "%s")
		command.WriteString(before)
		beginsWord := command.Len() == 0 || strings.HasSuffix(before, " ")
		if beginsWord && len(value) > 1 && value[0] == '-' {
			value = "./" + value
		}
		command.WriteString(Quote(value))
		format = after
	}
	return command.String() + format
}

// Suffix quotes arguments for the end of a command, each after a space. It keeps flags, so it is for
// arguments such as the user's own --context.
func Suffix(args []string) string {
	var suffix strings.Builder
	for _, arg := range args {
		suffix.WriteString(" " + Quote(arg))
	}
	return suffix.String()
}

var (
	plainWord = regexp.MustCompile(`^[\w@%+=:,./-][\w@%+=:,./~-]*$`)
	// ordinaryText has an apostrophe only after a letter, as in "Ann's files".
	ordinaryText = regexp.MustCompile(`^(?:[\pL\d_ ,./-]|\pL')*$`)
)

// Quote quotes one word, if necessary. It uses the form $'first\nsecond' for two kinds of words:
//
//   - A word with unprintable characters, because a command in a comment or a table must be one line.
//   - An unusual word with an apostrophe. Reports mask secrets in the finished command. After token=, they would
//     take the backslash of an escaped apostrophe for the token, and leave the rest of the word unquoted.
func Quote(word string) string {
	isUnprintable := strings.ContainsFunc(word, func(r rune) bool { return !strconv.IsPrint(r) })
	switch {
	case plainWord.MatchString(word):
		return word
	case isUnprintable, strings.Contains(word, "'") && !ordinaryText.MatchString(word):
		// In a shell that lacks this form, such as dash, \' would end the quotes.
		escaped := strconv.Quote(word)
		return "$'" + strings.ReplaceAll(escaped[1:len(escaped)-1], "'", `\047`) + "'"
	default:
		return "'" + strings.ReplaceAll(word, "'", `'\''`) + "'"
	}
}

// Variable returns a word that the shell expands to an environment variable, in place of a secret. It fails if
// the variable is unset, since an empty value would give the command another meaning. The name must be valid.
func Variable(prefix, name string) string {
	if prefix == "" || plainWord.MatchString(prefix) {
		return `"` + prefix + "${" + name + `:?}"`
	}
	return Quote(prefix) + Variable("", name)
}

package mask

import (
	"regexp"
	"strings"
)

// Providers that provision over SSH or through a VM extension quote the command that failed.
// This file finds the credentials in it that no name gives away.

// argument is one word of a command line. Its quotes may be escaped or cut off.
const argument = `(\\+"(?:[^"\\]|\\+[^"\\])*|"[^"\n]*|'[^'\n]*|[^\s"'\\;|&]+)`

// between separates two words. Python and JSON print a command as a list of quoted ones.
const between = `(?:\\*["'],\s*\\*["']|\s+)`

// inCommand is a character of a command. A separator of the shell ends it, unless it is inside a word,
// is an escaped line end, or begins a parameter of a header such as "; charset=".
const inCommand = `(?:\\\n|; [\w-]+=|[^\n;|&]|[;|&][^\s;|&])`

// sameCommand is the text between a program and one of its options.
const sameCommand = between + `(?:` + inCommand + `*?` + between + `)?`

// secretOptions end with the argument of an option that is a credential for that program.
var secretOptions = []struct {
	// hint is a part of every match, in lower case.
	hint    string
	pattern *regexp.Regexp
}{
	{"key", regexp.MustCompile(`(?i)(?:^|[\s"'\[])--?(?:certificate|activation|auth|setup|encryption)[_-]?key(?:=|` + between + `)` + argument)},
	// A word that ends in a colon shows a sentence: "login failed: ssh -p 22".
	{"login", regexp.MustCompile(`\blogin` + between + `(?:[^\s;|&]*[^\s;|&:]` + between + `)*?-p(?:=|` + between + `)?` + argument)},
	{"ipmi", regexp.MustCompile(`\bipmitool` + sameCommand + `-P` + between + `?` + argument)},
	{"sshpass", regexp.MustCompile(`\bsshpass` + between + `-p` + between + `?` + argument)},
	{"rhc", regexp.MustCompile(`\brhc` + between + `connect` + sameCommand + `-[ap]` + between + argument)},
	{"mysql", regexp.MustCompile(`\bmysql\w*` + sameCommand + `-p` + argument)},
}

var (
	// userCommand takes "user:password" in a userOption.
	userCommand = regexp.MustCompile(`\b(?:curl|etcdctl)` + between + inCommand + `*`)
	userOption  = regexp.MustCompile(between + `(?:-[a-zA-Z]*[uU]` + between + `?|--(?:proxy-)?user(?:=|` + between + `))` + argument)
	// bareUserinfo is user:password@host without a scheme.
	bareUserinfo = regexp.MustCompile(`(?:^|[\s"'=(\[,])[\w.%+-]+:([^\s"'\\/][^\s"'\\]*)@[\w\[][\w.-]*(:?)`)
	// secretElement is an element of XML, as in the SOAP requests of vSphere. JSON may have escaped it.
	secretElement = regexp.MustCompile(`(?i)(?:<|\\u003c|&lt;)(?:\w+:)?\w*(?:password|passwd|passphrase|secret|token|apikey)(?:\s[^<>]*)?(?:>|\\u003e|&gt;)` +
		`\s*((?:<!\[CDATA\[.*?\]\]>)|[^<\n]+?)\s*(?:</|\\u003c/|&lt;/)`)
	// cutElement is one whose end is cut off. Without a space it is no placeholder in a sentence.
	cutElement = regexp.MustCompile(`(?i)<(?:\w+:)?\w*password>([^\s<>"'@:,.;)\]][^\s<]*)$`)
)

func redactCommands(text string) string {
	lower := strings.ToLower(text)
	for _, option := range secretOptions {
		if strings.Contains(lower, option.hint) {
			text = replaceGroup(text, option.pattern, redactArgument)
		}
	}
	if strings.Contains(lower, "curl") || strings.Contains(lower, "etcdctl") {
		text = userCommand.ReplaceAllStringFunc(text, func(command string) string { return replaceGroup(command, userOption, redactUser) })
	}
	if strings.Contains(text, "@") {
		text = redactBareUserinfo(text)
	}
	if strings.Contains(text, "<") || strings.Contains(lower, `\u003c`) || strings.Contains(lower, "&lt;") {
		whole := func(string) string { return Redacted }
		text = replaceGroup(replaceGroup(text, secretElement, whole), cutElement, whole)
	}
	return text
}

// replaceGroup replaces the first group of each match.
func replaceGroup(text string, pattern *regexp.Regexp, replace func(string) string) string {
	var out strings.Builder
	copied := 0
	for _, match := range pattern.FindAllStringSubmatchIndex(text, -1) {
		out.WriteString(text[copied:match[2]] + replace(text[match[2]:match[3]]))
		copied = match[3]
	}
	return out.String() + text[copied:]
}

// redactArgument keeps the opening quote, a variable, and the next option of a flag without a value.
func redactArgument(word string) string {
	value := strings.TrimLeft(word, `\"'`)
	if value == "" || strings.HasPrefix(word, "--") || isVariable(value) {
		return word
	}
	return strings.TrimSuffix(word, value) + Redacted
}

var shellVariable = regexp.MustCompile(`^\$(?:[A-Z_]+$|[{(])`)

func isVariable(word string) bool { return shellVariable.MatchString(word) }

// redactUser hides the password. Without one, the user is a token.
func redactUser(word string) string {
	user, password, found := strings.Cut(word, ":")
	switch {
	case !found, isVariable(password):
		return word
	case password == "":
		return redactArgument(user) + ":"
	}
	return user + ":" + Redacted
}

// redactBareUserinfo spares an image with a tag and a digest, such as pause:3.10@sha256:..., and
// the members of Google Cloud's policies.
func redactBareUserinfo(text string) string {
	return bareUserinfo.ReplaceAllStringFunc(text, func(match string) string {
		if notUserinfo.MatchString(match) {
			return match
		}
		return replaceGroup(match, bareUserinfo, redactArgument)
	})
}

var notUserinfo = regexp.MustCompile(`@sha(?:1|256|384|512):$|^\W?(?:mailto|serviceAccount|system|arn|urn):`)

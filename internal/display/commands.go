package display

import (
	"regexp"
	"slices"
	"strings"
	"unicode"
)

// A shell takes a wrapped command for two. The first may even run, but without its -n or --context. Advice is
// stored in reports as plain text, so this file finds the commands in it. A mistake only moves a line break.

// subcommands has the programs that advice names. Without quotation marks, only a subcommand tells
// "git fetch" from "git defines the project".
var subcommands = map[string][]string{
	"kubectl": {
		"--kubeconfig", "annotate", "apply", "auth", "config", "create", "delete", "describe", "drain", "edit", "explain", "get",
		"kustomize", "label", "logs", "patch", "rollout", "rollout-pin", "scale", "uncordon",
	},
	"argocd":     {"app", "appset", "proj"},
	"clusterctl": {"describe", "generate", "get", "move", "upgrade"},
	"etcdctl":    {"--cacert"},
	"flux":       {"build", "get", "reconcile", "resume", "rollout-pin", "suspend"},
	"git":        {"add", "checkout", "diff", "fetch", "lfs", "merge", "rebase", "restore", "revert", "show"},
	"helm":       {"dependency", "get", "pull", "registry", "repo", "template"},
	"journalctl": {"-u"},
	"k0s":        {"etcd"},
	"kustomize":  {"build"},
	"make":       {"demo"},
	"oc":         {"adm", "get"},
	"talosctl":   {"-n", "--talosconfig"},
	"terraform":  {"init", "plan", "show", "test"},
	"tofu":       {"init", "plan", "show", "test"},
}

// proseWords continue the sentence after a command, as in "run kubectl get events -n prod to see why".
var proseWords = []string{"after", "against", "and", "before", "does", "fails", "for", "if", "in", "on", "or", "that", "the", "to", "will", "with"}

// argument matches the next word of a command, with any quoted spaces. An apostrophe within a word quotes nothing.
var argument = regexp.MustCompile(`^ +((?:\\\S|\B'[^'\n]*'|\B"[^"\n]*"|\S)+)`)

// withFlag matches the start of any command that has a flag. It is certain enough only within quotation marks.
var withFlag = regexp.MustCompile(`^[a-z][\w.-]*( [\w./-]+){0,3} --?[a-zA-Z]`)

// ownCommand matches a command of the plugin that lacks the program's name, such as "wait -f PATH --base-ref REF".
var ownCommand = regexp.MustCompile(`^(approve|check|explain|init|lint|wait)( \S+)??( --?[a-z][a-z-]*( [A-Z]+\b)?)+`)

// firstPart returns the start of a text that must stay on one line: a command, a span in backticks that is
// shorter than room, or else a word. previous is the part before the text.
func firstPart(previous, text string, room int) string {
	inner := strings.TrimPrefix(text, "(")
	end := len(text) - len(inner) + max(quotedLength(inner, room), commandLength(inner))
	if strings.EqualFold(previous, "run") || strings.EqualFold(previous, "use") { // Elsewhere, "check" is a verb.
		end = max(end, len(ownCommand.FindString(text)))
	}
	return text[:end+len(firstWord(text[end:]))]
}

func firstWord(text string) string {
	if end := strings.IndexFunc(text, unicode.IsSpace); end >= 0 {
		return text[:end]
	}
	return text
}

// quotedLength returns the length of the quoted command or short code span with which a text begins, or 0.
func quotedLength(text string, room int) int {
	if text == "" || !strings.ContainsAny(text[:1], "`'\"") {
		return 0
	}
	quoted, _, isClosed := strings.Cut(text[1:], text[:1])
	if !isClosed || strings.Contains(quoted, "\n") {
		return 0
	}

	length := len(quoted) + 2
	isCode := text[0] == '`' && (length < room || subcommands[firstWord(quoted)] != nil)
	if isCode || withFlag.MatchString(quoted) || commandLength(quoted) == len(quoted) {
		return length
	}
	return 0
}

// IsCommand reports whether a line of advice is a command, and no sentence. No sentence begins with a command.
func IsCommand(line string) bool { return commandLength(line) > 0 }

// commandLength returns the length of the unquoted command with which a text begins, or 0.
func commandLength(text string) int {
	program := firstWord(text)
	next := firstWord(strings.TrimPrefix(text[len(program):], " "))
	if !slices.Contains(subcommands[program], strings.TrimRight(next, punctuation)) {
		return 0
	}

	end, previous := len(program), program
	for !endsClause(previous) {
		match := argument.FindStringSubmatch(text[end:])
		if match == nil {
			break
		}
		word, rest := match[1], text[end+len(match[0]):]
		isName := rest == "" || strings.HasPrefix(previous, "-") && len(previous) == 2 || strings.HasPrefix(rest, " -")
		if word[0] == '(' || slices.Contains(proseWords, word) && !isName {
			break
		}
		end, previous = end+len(match[0]), word
	}
	return end
}

const punctuation = ".,:;?)"

// endsClause reports whether a word ends with punctuation. The dots of a path, as in "-f .", are none.
func endsClause(word string) bool {
	lastElement := word[strings.LastIndexByte(word, '/')+1:]
	return lastElement != "." && lastElement != ".." && strings.TrimRight(word, punctuation) != word
}

// standsAlone reports whether the last part of a text is a command to run, and not a mere mention as in "add
// --show-managed-fields to kubectl get".
func standsAlone(previous, last string) bool {
	if commandLength(last) == 0 || endsClause(last[strings.LastIndexByte(last, ' ')+1:]) {
		return false
	}
	return strings.HasSuffix(previous, ":") || strings.Contains(last, " -")
}

package install

import (
	"regexp"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

// This file finds flags in what a container runs, whether that is a list of arguments or a shell script.
// It searches the text and does not interpret it: a flag counts in any branch of a script, and a value
// that is computed at run time keeps its "$".

var (
	// quotedOrComment matches quoted text too, because a "#" in it starts no comment.
	quotedOrComment = regexp.MustCompile(`(?m)"[^"\n]*"|'[^'\n]*'|(?:^|[ \t])#.*$`)
	// messageCommand matches a command such as echo, which only mentions its arguments. The first group is
	// the separator before it.
	messageCommand = regexp.MustCompile(`(?m)(^|[;|&{]|\bthen|\belse|\bdo)[ \t]*(echo|printf|grep|log\w*)[ \t]("[^"\n]*"|'[^'\n]*'|[^;|&\n])*`)
	// assignment matches NAME=VALUE and NAME+=VALUE. Its groups are the name, the plus and the value.
	assignment = regexp.MustCompile(`(\w+)(\+?)=((?:"[^"]*"|'[^']*'|\$\([^)]*\)|[^\s;])*)`)
	// leadingAssignments matches those that begin a command. A later NAME=VALUE is only an argument.
	leadingAssignments = regexp.MustCompile(`(?:^|[;()]|&&|\|\||\b(?:then|else|do|export|local|readonly|declare)(?: -\w+)*)(?:[ \t]*` + assignment.String() + `)+`)
	// continuations joins the lines of one command, and those of a list that breaks after its commas.
	continuations = strings.NewReplacer("\\\n", " ", ",\n", ", ")
	// flagWithValue matches --flag, --flag=value and --flag value. Its groups are the flag and the value,
	// which may have spaces around its commas, as folded YAML produces.
	flagWithValue = regexp.MustCompile(`(?:^|[^\w-])(--[a-z][\w-]*)(?:(?:=|[ \t]+)((?:` + valueWord + `)(?:\s*,\s*` + valueWord + `)*))?`)
	quotes        = strings.NewReplacer(`"`, "", `'`, "")
)

// valueWord matches a word of a flag's value up to a comma. It does not begin like another flag.
const valueWord = `(?:\$\([^)\n]*\)|[^\s,;|&<>()-])(?:\$\([^)\n]*\)|[^\s,;|&<>()])*`

// commandText returns the command and arguments of a container as one text. The variables that the
// container or the script defines are replaced by their values, and comments and messages are removed.
// So in this script, flagsIn then finds only --namespace with the value hcp:
//
//	NS=hcp
//	echo "installing without --tech-preview-no-upgrade"
//	hypershift install --namespace "$NS"  # not --development
func commandText(container model.Value, configMaps ConfigMaps, uses variableTest) string {
	variables := configMaps.variablesOf(container)
	var parts []string
	for _, argument := range argumentsOf(container) {
		script := continuations.Replace(withoutComments(argument.Text()))
		script = messageCommand.ReplaceAllString(script, "$1")

		var expanded strings.Builder
		for line := range strings.Lines(script) {
			variables.assignAllIn(line, uses)
			expanded.WriteString(variables.expand(line))
		}
		parts = append(parts, expanded.String())
	}
	return strings.Join(parts, " ")
}

func withoutComments(script string) string {
	return quotedOrComment.ReplaceAllStringFunc(script, func(match string) string {
		if strings.HasPrefix(strings.TrimSpace(match), "#") {
			return ""
		}
		return match
	})
}

// assignAllIn carries out the assignments in a line of a script.
func (v shellVariables) assignAllIn(line string, uses variableTest) {
	written := strings.Join(leadingAssignments.FindAllString(line, -1), " ")
	for _, match := range assignment.FindAllStringSubmatch(written, -1) {
		name := match[1]
		value := quotes.Replace(match[3])
		if match[2] != "" { // The command appends.
			v.set(name, v[name]+v.expand(value))
		} else {
			v.assign(name, value, uses)
		}
	}
}

func argumentsOf(container model.Value) []model.Value {
	return slices.Concat(container.Get("command").Items(), container.Get("args").Items())
}

// flagsIn returns the distinct values of each long flag in a text, in their order and without quotes. A
// flag that no value follows has the value "".
func flagsIn(text string) map[string][]string {
	flags := map[string][]string{}
	for _, match := range flagWithValue.FindAllStringSubmatch(quotes.Replace(text), -1) {
		name, value := match[1], match[2]
		if !slices.Contains(flags[name], value) {
			flags[name] = append(flags[name], value)
		}
	}
	return flags
}

package plugin

import (
	"fmt"
	"regexp"
	"strings"

	"github.com/spf13/pflag"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/display"
)

const (
	// helpWidth is fixed, so that help looks the same on every terminal and in a pager.
	helpWidth = 80
	// flagColumn is where the description of a flag begins.
	flagColumn = 30
)

var (
	// listEntry matches an indented name followed by its description.
	listEntry = regexp.MustCompile(`^( +\S+ {2,})(.*)$`)
	// commandPart matches a word of a command, or a flag with its values.
	commandPart = regexp.MustCompile(` +(\S+( +[^-|> ]\S*)*)`)
	// usagePart matches a word of a usage line, a flag with its value, or a group in brackets.
	usagePart = regexp.MustCompile(`\[\S[^\]]* [^\]]*\]|\([^)]*\)|-\S+ [A-Z]\S*|\S+`)
)

func indented(line string) string { return "  " + line }

func wrapHelp(text, indent, hanging string) string {
	return display.Style{Width: helpWidth}.Wrap(text, indent, hanging) + "\n"
}

// entryText wraps a description beside its label.
func entryText(label, text string) string {
	return wrapHelp(text, label, strings.Repeat(" ", len(label)))
}

// descriptionText rewraps the paragraphs of a text. Each list entry keeps its own line.
func descriptionText(text string) string {
	var out []string
	for _, paragraph := range strings.Split(strings.TrimSpace(text), "\n\n") {
		var prose, entries string
		for _, line := range strings.Split(paragraph, "\n") {
			if entry := listEntry.FindStringSubmatch(line); entry != nil {
				entries += entryText(entry[1], entry[2])
			} else {
				prose += line + " "
			}
		}
		out = append(out, wrapHelp(prose, "", "")+entries)
	}
	return strings.Join(out, "\n")
}

// examplesText wraps comments and commands so that they remain valid shell input.
func examplesText(text string) string {
	var out strings.Builder
	for _, line := range strings.Split(text, "\n") {
		if comment, ok := strings.CutPrefix(line, "  # "); ok {
			out.WriteString(wrapHelp(comment, "  # ", "  # "))
			continue
		}
		if len(line) <= helpWidth {
			out.WriteString(line + "\n")
			continue
		}
		out.WriteString(joinParts(commandPart.FindAllString(line, -1), ` \`))
	}
	return out.String()
}

func usageText(line string) string { return joinParts(usagePart.FindAllString(line, -1), "") }

// joinParts fills lines with the parts of a command, and appends continuation to all lines but the
// last.
func joinParts(parts []string, continuation string) string {
	var out strings.Builder
	line := " "
	for i, part := range parts {
		part = strings.TrimSpace(part)
		if i > 0 && len(line)+1+len(part)+len(continuation) > helpWidth {
			out.WriteString(line + continuation + "\n")
			line = "   "
		}
		line += " " + part
	}
	return out.String() + line + "\n"
}

// flagsText lists flags. A long name gets a line of its own, so that it does not narrow all descriptions.
func flagsText(flags []*pflag.Flag) string {
	var out strings.Builder
	for _, f := range flags {
		name, text := flagUsage(f)
		if len(name)+2 > flagColumn {
			out.WriteString(name + "\n")
			name = ""
		}
		out.WriteString(entryText(fmt.Sprintf("%-*s", flagColumn, name), text))
	}
	return out.String()
}

// flagUsage returns the name of a flag and the first line of its description. It splits pflag's own
// usage line, which includes the type and the default.
func flagUsage(f *pflag.Flag) (name, text string) {
	brief := *f
	brief.Usage, _, _ = strings.Cut(f.Usage, "\n")
	set := pflag.NewFlagSet("", pflag.ContinueOnError)
	set.AddFlag(&brief)
	line := set.FlagUsages()
	indent := strings.Index(line, "-")
	name, text, _ = strings.Cut(line[indent:], "   ")
	// As in kubectl's help, a switch has no value.
	return line[:indent] + strings.TrimSuffix(name, "[=true|false]"), text
}

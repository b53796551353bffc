package plugin

import (
	"fmt"
	"regexp"
	"strings"

	"github.com/spf13/pflag"

	"github.com/rollout-pin/kubectl-rollout-pin/plugin/report"
)

const (
	// helpWidth is the same on every terminal, so that help reads the same in a pager.
	helpWidth = 80
	// flagColumn is where the description of a flag begins.
	flagColumn = 30
)

var (
	// listEntry is an indented name with its description.
	listEntry = regexp.MustCompile(`^( +\S+ {2,})(.*)$`)
	// commandPart is a word of a command, or a flag with its values.
	commandPart = regexp.MustCompile(` +(\S+( +[^-|> ]\S*)*)`)
	// usagePart is a word of a usage line, or what brackets hold.
	usagePart = regexp.MustCompile(`\[\S[^\]]* [^\]]*\]|\([^)]*\)|-\S+ [A-Z]\S*|\S+`)
)

func indented(line string) string { return "  " + line }

func wrapHelp(text, indent, hanging string) string {
	return report.Style{Width: helpWidth}.Wrap(text, indent, hanging) + "\n"
}

// entryText wraps a description beside its label.
func entryText(label, text string) string {
	return wrapHelp(text, label, strings.Repeat(" ", len(label)))
}

// descriptionText refills the paragraphs of a text. The entries of a list stay lines of their own.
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

// examplesText wraps comments and commands so that a shell still takes them.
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

// joinParts puts as many parts of a command on a line as fit, and marks the lines that are continued.
func joinParts(parts []string, mark string) string {
	var out strings.Builder
	line := " "
	for i, part := range parts {
		part = strings.TrimSpace(part)
		if i > 0 && len(line)+1+len(part)+len(mark) > helpWidth {
			out.WriteString(line + mark + "\n")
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

// flagUsage splits the line that pflag prints, which knows the types and the defaults that are worth showing.
func flagUsage(f *pflag.Flag) (name, text string) {
	set := pflag.NewFlagSet("", pflag.ContinueOnError)
	set.AddFlag(f)
	line := set.FlagUsages()
	indent := strings.Index(line, "-")
	name, text, _ = strings.Cut(line[indent:], "   ")
	return line[:indent] + name, text
}

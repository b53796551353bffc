package main

import (
	"bytes"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"regexp"
	"slices"
	"strings"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"
	"k8s.io/cli-runtime/pkg/genericiooptions"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin"
)

// The page of a command is generated, except for the text between these comments.
const (
	handwrittenStart = "<!-- Handwritten sections start here. `make generate` writes the rest of this page. -->\n"
	handwrittenEnd   = "<!-- Handwritten sections end here. -->\n"
)

const (
	indexIntroduction = "# Commands\n\nEach command has a page with its subcommands, its flags and the fields of its JSON output.\n\n" +
		"<!-- `make generate` writes this page from the commands. -->\n\n| Command | Purpose |\n|---|---|\n"
	flagsIntroduction = "\n## Flags\n\nYou can repeat a flag of the type `stringArray` or `strings`. The latter also takes several values separated by commas.\n\n" +
		"Every command has these flags:\n\n"
	jsonSection = "\n## JSON\n\nThe page of a command lists the fields that it prints with `-o json` or `-o yaml`. " +
		"In a field's path, `[]` stands for each element of a list, and `*` stands for any key of a map.\n" +
		"The type \"like `x`\" means an object with the same fields as `x`. A field without a value may be omitted or null.\n"
)

// referencePages returns a page for each command, and their index. The keys are paths below docs.
func referencePages(outputs []jsonOutput) (map[string][]byte, error) {
	root := plugin.NewRootCommand("kubectl rollout-pin", genericiooptions.IOStreams{})
	check, _, _ := root.Find([]string{"check"})
	jsonByCommand := jsonSections(outputs)

	pages := map[string][]byte{}
	index := bytes.NewBufferString(indexIntroduction)
	for _, cmd := range documentedSubcommands(root) {
		name := "reference/" + cmd.Name() + ".md"
		handwritten, err := handwrittenSections("docs/" + name)
		if err != nil {
			return nil, err
		}

		var page bytes.Buffer
		writeCommandSections(&page, cmd, check)
		page.WriteString("\n" + handwrittenStart + handwritten + handwrittenEnd + jsonByCommand[cmd.Name()])
		pages[name] = page.Bytes()
		index.WriteString(tableRow([]string{"[" + cmd.Name() + "](" + name + ")", cmd.Short}))
	}

	index.WriteString(flagsIntroduction + flagTable(root.PersistentFlags(), nil) + jsonSection)
	pages["reference.md"] = index.Bytes()
	return pages, nil
}

func documentedSubcommands(parent *cobra.Command) []*cobra.Command {
	return lists.Filter(parent.Commands(), func(cmd *cobra.Command) bool { return cmd.IsAvailableCommand() && cmd.Name() != "completion" })
}

// handwrittenSections returns the text to keep when the page of a command is written again.
func handwrittenSections(file string) (string, error) {
	page, err := os.ReadFile(file)
	if errors.Is(err, fs.ErrNotExist) {
		return "", nil
	}
	if err != nil {
		return "", err
	}

	_, rest, hasStart := strings.Cut(string(page), handwrittenStart)
	sections, _, hasEnd := strings.Cut(rest, handwrittenEnd)
	if !hasStart || !hasEnd {
		return "", fmt.Errorf("%s: put the handwritten sections between the lines %q and %q", file, handwrittenStart, handwrittenEnd)
	}
	return sections, nil
}

// writeCommandSections documents cmd and its subcommands. For flags that `check` has too, it refers to
// that command.
func writeCommandSections(b *bytes.Buffer, cmd, check *cobra.Command) {
	heading, flagsHeading := "# ", "\n## Flags\n"
	if isSubcommand := cmd.Parent().HasParent(); isSubcommand {
		heading, flagsHeading = "\n## ", ""
	}

	text := cmd.Long
	if text == "" {
		text = cmd.Short + "."
	}
	fmt.Fprintf(b, "%s%s\n\n%s\n\n```text\n%s\n```\n", heading, commandName(cmd), descriptionMarkdown(text), cmd.UseLine())
	if cmd.Example != "" {
		fmt.Fprintf(b, "\n```text\n%s\n```\n", cmd.Example)
	}
	if flags := cmd.LocalNonPersistentFlags(); flags.HasAvailableFlags() {
		var checkFlags *pflag.FlagSet
		if cmd != check {
			checkFlags = check.LocalNonPersistentFlags()
		}
		b.WriteString(flagsHeading + "\n" + flagTable(flags, checkFlags))
	}
	for _, subcommand := range documentedSubcommands(cmd) {
		writeCommandSections(b, subcommand, check)
	}
}

func commandName(cmd *cobra.Command) string {
	return strings.TrimPrefix(cmd.CommandPath(), "kubectl rollout-pin ")
}

// helpListEntry matches a line of a list in a command's help: an indented name and its description.
var helpListEntry = regexp.MustCompile(`(?m)^ +(\S+) {2,}`)

// descriptionMarkdown converts the lists in a command's help, which Markdown would join into one
// paragraph.
func descriptionMarkdown(text string) string {
	text = helpListEntry.ReplaceAllString(escapeAngleBrackets(text), "- `$1`: ")

	// The site's Markdown needs a blank line between a list and the sentence that introduces it.
	return strings.ReplaceAll(text, ":\n- `", ":\n\n- `")
}

// flagTable renders a table of flags. Flags that have the same row in checkFlags are only named below
// the table.
func flagTable(flags, checkFlags *pflag.FlagSet) string {
	var rows, shared []string
	flags.VisitAll(func(f *pflag.Flag) {
		if f.Hidden || f.Name == "help" || f.Name == "cache-dir" { // The default of --cache-dir is a local path.
			return
		}
		if checkFlags != nil {
			if other := checkFlags.Lookup(f.Name); other != nil && !other.Hidden && flagRow(other) == flagRow(f) {
				shared = append(shared, "`--"+f.Name+"`")
				return
			}
		}
		rows = append(rows, flagRow(f))
	})
	var paragraphs []string
	if len(rows) > 0 {
		paragraphs = append(paragraphs, "| Flag | Description |\n|---|---|\n"+strings.Join(rows, ""))
	}
	if len(shared) > 0 {
		paragraphs = append(paragraphs, "These flags have the same meaning as for [check](check.md#flags): "+strings.Join(shared, ", ")+".\n")
	}
	return strings.Join(paragraphs, "\n")
}

func flagRow(f *pflag.Flag) string {
	kind, usage := pflag.UnquoteUsage(f)
	usage, details, hasDetails := strings.Cut(escapeAngleBrackets(usage), "\n")
	// Like the help, the page shows no zero value.
	if !slices.Contains([]string{"", "false", "0", "0s", "[]"}, f.DefValue) {
		usage += " (default `" + strings.Trim(f.DefValue, "[]") + "`)"
	}
	if hasDetails {
		usage += ". " + details
	}
	name := "--" + f.Name
	if f.Shorthand != "" {
		name = "-" + f.Shorthand + ", " + name
	}
	return fmt.Sprintf("| `%s` | %s |\n", strings.TrimSpace(name+" "+kind), strings.ReplaceAll(usage, "|", `\|`))
}

func escapeAngleBrackets(text string) string {
	return strings.NewReplacer("<", "&lt;", ">", "&gt;").Replace(text)
}

package main

import (
	"bytes"
	"fmt"
	"os"
	"regexp"
	"slices"
	"strings"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"
	"k8s.io/cli-runtime/pkg/genericiooptions"

	"github.com/rollout-pin/kubectl-rollout-pin/plugin"
)

// lookupTableFiles are the handwritten sections of the reference, which list formats and limits.
var lookupTableFiles = []string{"cmd/gen/tables/checks.md", "cmd/gen/tables/delivery.md"}

func referencePage(outputs []jsonOutput) ([]byte, error) {
	var b bytes.Buffer
	b.WriteString("# Reference\n\nThis page lists every command with its flags, then formats and limits, and then the fields of the JSON output. `make generate` writes it from the commands and from `cmd/gen/tables`.\n\n## Commands\n")
	root := plugin.NewRootCommand("kubectl rollout-pin", genericiooptions.IOStreams{})
	fmt.Fprintf(&b, "\nYou can repeat a flag of the type `stringArray` or `strings`. The latter also takes several values separated by commas.\n\nEvery command has these flags:\n\n%s", flagTable(root.PersistentFlags(), nil))
	check, _, _ := root.Find([]string{"check"})
	for _, cmd := range root.Commands() {
		writeCommandSections(&b, cmd, check)
	}
	for _, file := range lookupTableFiles {
		sections, err := os.ReadFile(file)
		if err != nil {
			return nil, err
		}
		fmt.Fprintf(&b, "\n%s", sections)
	}
	writeJSONTables(&b, outputs)
	return b.Bytes(), nil
}

// writeCommandSections documents cmd and its subcommands. For flags that `check` has too, it refers to
// that command.
func writeCommandSections(b *bytes.Buffer, cmd, check *cobra.Command) {
	if !cmd.IsAvailableCommand() || cmd.Name() == "completion" {
		return
	}
	text := cmd.Long
	if text == "" {
		text = cmd.Short + "."
	}
	fmt.Fprintf(b, "\n### %s\n\n%s\n\n```text\n%s\n```\n", strings.TrimPrefix(cmd.CommandPath(), "kubectl rollout-pin "), descriptionMarkdown(text), cmd.UseLine())
	if cmd.Example != "" {
		fmt.Fprintf(b, "\n```text\n%s\n```\n", cmd.Example)
	}
	if flags := cmd.LocalNonPersistentFlags(); flags.HasAvailableFlags() {
		var checkFlags *pflag.FlagSet
		if cmd != check {
			checkFlags = check.LocalNonPersistentFlags()
		}
		b.WriteString("\n" + flagTable(flags, checkFlags))
	}
	for _, c := range cmd.Commands() {
		writeCommandSections(b, c, check)
	}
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
		paragraphs = append(paragraphs, "These flags have the same meaning as for [check](#check): "+strings.Join(shared, ", ")+".\n")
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

package plugin

import (
	"cmp"
	"fmt"
	"io"
	"slices"
	"strings"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/cli"
)

// reportFlags are told by `options`, too: every command that reports has them.
var reportFlags = []string{"baseline", "color", "compact", "field-selector", "limit", "no-suppressions", "report", "require-complete", "write-baseline"}

// helpGroup is a heading with the commands or flags below it.
type helpGroup struct {
	title string
	names []string
}

var commandGroups = []helpGroup{
	{"Investigate running pools", []string{"explain", "wait"}},
	{"Check a change", []string{"init", "check", "approve"}},
	{"Check modules and renders", []string{"lint", "render-version"}},
	{"Check in a build or a cluster", []string{"fn", "preflight", "admission", "snapshot"}},
	{"Other commands", []string{"rules", "report", "config", "options", "completion", "version"}},
}

// flagGroups are for the commands that compare a change. Other flags come last.
var flagGroups = []helpGroup{
	{"Input", []string{"filename", "kustomize", "recursive", "ignore", "set", "set-from", "values"}},
	{"Base", []string{"base", "base-ref", "prune", "changed-only"}},
	{"Gate", []string{"no-rollout", "require-approval", "max-machines", "fail-on"}},
	{"Charts and downloads", []string{"fetch", "fetch-allow", "fetch-strict", "source", "unrelated", "lookup", "kube-version", "api-versions"}},
	{"Rules", []string{"profile", "feature-gates", "max-minor-skew", "crds", "server-dry-run", "now"}},
	{"Selection", []string{"all-namespaces", "selector", "affected"}},
}

// writeHelp follows kubectl's order: description, examples, commands, options, usage.
func writeHelp(w io.Writer, cmd *cobra.Command) {
	section := func(title, text string) {
		if text = strings.TrimRight(text, "\n "); text != "" {
			fmt.Fprintf(w, "\n%s:\n%s\n", title, text)
		}
	}
	fmt.Fprintln(w, cmp.Or(cmd.Long, cmd.Short))
	section("Aliases", indented(strings.Join(cmd.Aliases, ", ")))
	section("Examples", cmd.Example)
	if cmd.HasParent() {
		section("Available commands", commandList(cmd.Commands()))
		for _, g := range groupFlags(cmd) {
			section(g.title, g.flags.FlagUsages())
		}
	} else {
		for _, g := range commandGroups {
			section(g.title, commandList(lists.Concat(g.names, func(name string) []*cobra.Command { return commandsNamed(cmd, name) })))
		}
	}
	if !cmd.HasAvailableSubCommands() {
		section("Usage", indented(cmd.UseLine()))
		fmt.Fprintln(w)
	} else {
		section("Usage", indented(cmd.CommandPath()+" [command]"))
		fmt.Fprintf(w, "\nUse \"%s [command] --help\" for more information about a command.\n", cmd.CommandPath())
	}
	fmt.Fprintf(w, "Use \"%s options\" for shared flags: cluster access, settings, reports and logging.\n", cmd.Root().CommandPath())
}

func indented(line string) string { return "  " + line }

func commandsNamed(parent *cobra.Command, name string) []*cobra.Command {
	return lists.Filter(parent.Commands(), func(c *cobra.Command) bool { return c.Name() == name })
}

func commandList(commands []*cobra.Command) string {
	var out strings.Builder
	for _, c := range commands {
		if c.IsAvailableCommand() {
			fmt.Fprintf(&out, "  %-16s%s\n", c.Name(), c.Short)
		}
	}
	return out.String()
}

type flagGroup struct {
	title string
	flags *pflag.FlagSet
}

// groupFlags leaves out the flags that `options` lists.
func groupFlags(cmd *cobra.Command) []flagGroup {
	local, listed := cmd.LocalFlags(), append([]string{"help"}, reportFlags...)
	var out []flagGroup
	rest := flagGroup{"Options", pflag.NewFlagSet("", pflag.ContinueOnError)}
	if local.Lookup("no-rollout") != nil {
		rest.title = "Other options"
		for _, g := range flagGroups {
			flags := pflag.NewFlagSet("", pflag.ContinueOnError)
			flags.SortFlags = false
			for _, name := range g.names {
				if f := local.Lookup(name); f != nil {
					flags.AddFlag(f)
				}
			}
			out, listed = append(out, flagGroup{g.title + " options", flags}), append(listed, g.names...)
		}
	}
	local.VisitAll(func(f *pflag.Flag) {
		if !slices.Contains(listed, f.Name) {
			rest.flags.AddFlag(f)
		}
	})
	return append(out, rest)
}

// addHelp replaces cobra's help, and adds `options` for the flags that many commands have.
func addHelp(root *cobra.Command) {
	root.SetHelpFunc(func(cmd *cobra.Command, _ []string) { writeHelp(cmd.OutOrStdout(), cmd) })
	root.AddCommand(&cobra.Command{
		Use:   "options",
		Short: "List the flags that commands share",
		Args:  cli.TakesNone(""),
		RunE: func(cmd *cobra.Command, _ []string) error {
			_, err := fmt.Fprintf(cmd.OutOrStdout(), "Every command:\n%s\nCommands that report:\n%s", cmd.InheritedFlags().FlagUsages(), commonFlags(root).FlagUsages())
			return err
		},
	})
}

// commonFlags are the reportFlags, as check has them.
func commonFlags(root *cobra.Command) *pflag.FlagSet {
	out := pflag.NewFlagSet("report", pflag.ContinueOnError)
	if check, _, err := root.Find([]string{"check"}); err == nil {
		check.LocalFlags().VisitAll(func(f *pflag.Flag) {
			if slices.Contains(reportFlags, f.Name) {
				out.AddFlag(f)
			}
		})
	}
	return out
}

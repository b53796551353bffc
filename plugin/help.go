package plugin

import (
	"cmp"
	"fmt"
	"io"
	"slices"
	"strings"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/project"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/cmd/cli"
)

const rootDescription = `In Cluster API and HyperShift, a one-line edit can replace every machine of a pool, such as a
MachineDeployment or a NodePool. This plugin finds such edits before you merge them. It changes
nothing in your cluster.

Each of its four checks answers one kind of question:
  1.  Why is a pool rolling or stuck, and which token and user-data Secrets does a NodePool still need? (explain)
  2.  Which machines does a change replace, and do worker versions, pinned or not, stay within the allowed version skew? (check)
  3.  Does a Terraform module for a MachinePool follow the contract of the Cluster API Terraform provider? (lint)
  4.  Did the rendered output of a chart change without a version bump? (render-version)

You can run the checks with kubectl or in CI. Use fn to run them inside kustomize build, and preflight
to check each sync of Argo CD or Flux.`

// reportFlags are shared by all commands that write a report, so `options` lists them instead of each
// command's help.
var reportFlags = []string{"baseline", "color", "compact", "field-selector", "limit", "no-suppressions", "report", "require-complete", "write-baseline"}

// helpGroup is a heading with the commands or flags below it.
type helpGroup struct {
	title string
	names []string
}

var commandGroups = []helpGroup{
	{"Investigate running pools", []string{"explain", "wait"}},
	{"Check a change", []string{"init", "check", "approve"}},
	{"Check Terraform modules and rendered output", []string{"lint", "render-version"}},
	{"Run the checks in kustomize or in a cluster", []string{"fn", "preflight", "admission", "snapshot"}},
	{"Other commands", []string{"rules", "report", "config", "options", "completion", "version"}},
}

// commonFlags maps a command to the flags that most users need, which its help shows first.
var commonFlags = map[string][]string{
	"explain":               {"namespace", "all-namespaces", "filename", "health", "watch", "output", "demo"},
	"wait":                  {"namespace", "all-namespaces", "filename", "base-ref", "timeout", "output"},
	"init":                  {"fetch", "write", "ci"},
	"check":                 {"base-ref", "require-approval", "filename", "base", "fetch", "output"},
	"approve":               {"base-ref", "reason", "filename", "until", "dry-run"},
	"lint":                  {"recursive", "filename", "strict", "fix", "output"},
	"snapshot":              {"filename", "name", "configmap-namespace"},
	"admission test":        {"filename", "base", "base-ref", "output"},
	"preflight flux":        {"kustomization", "require-approval", "report-only"},
	"preflight argocd":      {"application", "argocd-server", "argocd-token-file", "require-approval", "report-only"},
	"preflight init flux":   {"kustomization", "image", "report-only", "write"},
	"preflight init argocd": {"application", "namespace", "image", "report-only", "write"},
	"render-version init":   {"chart", "values", "version-from"},
	"render-version diff":   {"base-version", "head-version", "output"},
}

// changeFlagGroups are the headings for the many other flags of the commands that render a change.
var changeFlagGroups = []helpGroup{
	{"Input", []string{"kustomize", "recursive", "ignore", "set", "set-from", "values"}},
	{"Base", []string{"base", "prune", "changed-only"}},
	{"Gate", []string{"no-rollout", "max-machines", "gate-scale-down", "fail-on"}},
	{"Chart and download", []string{"fetch", "fetch-allow", "fetch-public", "fetch-strict", "source", "unrelated", "lookup", "kube-version", "api-versions"}},
	{"Rule", []string{"checks", "profile", "feature-gates", "max-minor-skew", "crds", "server-dry-run", "workload", "now"}},
	{"Selection", []string{"all-namespaces", "selector", "cluster", "hosted-cluster", "affected"}},
}

// writeHelp prints the help of cmd in kubectl's order: description, examples, commands, options, usage.
func writeHelp(w io.Writer, cmd *cobra.Command) {
	section := func(title, text string) {
		if text = strings.TrimRight(text, "\n "); text != "" {
			fmt.Fprintf(w, "\n%s:\n%s\n", title, text)
		}
	}
	fmt.Fprint(w, descriptionText(cmp.Or(cmd.Long, cmd.Short)))
	section("Aliases", indented(strings.Join(cmd.Aliases, ", ")))
	section("Examples", examplesText(cmd.Example))
	if cmd.HasParent() {
		section("Available commands", commandList(cmd.Commands()))
		for _, g := range groupFlags(cmd) {
			section(g.title, flagsText(g.flags))
		}
	} else {
		for _, g := range commandGroups {
			section(g.title, commandList(lists.FlatMap(g.names, func(name string) []*cobra.Command { return commandsNamed(cmd, name) })))
		}
	}
	if !cmd.HasAvailableSubCommands() {
		section("Usage", usageText(cmd.UseLine()))
		fmt.Fprintln(w)
	} else {
		section("Usage", usageText(cmd.CommandPath()+" [command]"))
		fmt.Fprint(w, "\n", descriptionText(`Use "`+cmd.CommandPath()+` [command] --help" for details.`))
	}
	fmt.Fprint(w, descriptionText(`Use "`+cmd.Root().CommandPath()+` options" for shared flags, such as --context.`))
	fmt.Fprintf(w, "The reference has the details of each flag:\n%s\n", project.FileURL("docs/reference.md"))
}

func commandsNamed(parent *cobra.Command, name string) []*cobra.Command {
	return lists.Filter(parent.Commands(), func(c *cobra.Command) bool { return c.Name() == name })
}

func commandList(commands []*cobra.Command) string {
	var out strings.Builder
	for _, c := range commands {
		if c.IsAvailableCommand() {
			out.WriteString(entryText(fmt.Sprintf("  %-16s", c.Name()), c.Short))
		}
	}
	return out.String()
}

type flagGroup struct {
	title string
	flags []*pflag.Flag
}

func subcommandPath(cmd *cobra.Command) string {
	return strings.TrimPrefix(cmd.CommandPath(), cmd.Root().CommandPath()+" ")
}

// groupFlags puts each flag under the first heading that names it, except those that `options` lists.
func groupFlags(cmd *cobra.Command) []flagGroup {
	local := cmd.LocalFlags()
	common := commonFlags[subcommandPath(cmd)]
	otherTitle := "Options"
	if len(common) > 0 {
		otherTitle = "Other options"
	}

	out := []flagGroup{{"Common options", lists.Map(common, cmd.Flag)}}
	listed := slices.Concat([]string{"help"}, reportFlags, common)
	rendersChange := local.Lookup("changed-only") != nil
	if rendersChange {
		for _, g := range changeFlagGroups {
			group := flagGroup{title: g.title + " options"}
			for _, name := range g.names {
				if f := local.Lookup(name); f != nil && !f.Hidden && !slices.Contains(listed, name) {
					group.flags = append(group.flags, f)
				}
			}
			out = append(out, group)
			listed = append(listed, g.names...)
		}
	}
	others := lists.Filter(visibleFlags(local), func(f *pflag.Flag) bool { return !slices.Contains(listed, f.Name) })
	return append(out, flagGroup{otherTitle, others})
}

func visibleFlags(set *pflag.FlagSet) []*pflag.Flag {
	var out []*pflag.Flag
	set.VisitAll(func(f *pflag.Flag) {
		if !f.Hidden {
			out = append(out, f)
		}
	})
	return out
}

// addHelpTopics makes `help TOPIC` print advice for words that are not commands, such as "exit codes".
func addHelpTopics(root *cobra.Command) {
	root.InitDefaultHelpCmd()
	help := commandsNamed(root, "help")[0]
	defaultRun := help.Run
	help.Run = func(cmd *cobra.Command, args []string) {
		if advice, known := cli.Advice(root, strings.Join(args, "-")); known {
			fmt.Fprint(cmd.OutOrStdout(), descriptionText(advice))
			return
		}
		defaultRun(cmd, args)
	}
	root.RemoveCommand(help) // Cobra adds it again, unless the command tree is embedded in another tool.
}

// addHelp replaces cobra's help, and adds `options` for the flags that many commands have.
func addHelp(root *cobra.Command) {
	root.SetHelpFunc(func(cmd *cobra.Command, _ []string) { writeHelp(cmd.OutOrStdout(), cmd) })
	addHelpTopics(root)
	root.AddCommand(&cobra.Command{
		Use:   "options",
		Short: "List the flags that commands share",
		Args:  cli.NoArgs(""),
		RunE: func(cmd *cobra.Command, _ []string) error {
			everywhere := flagsText(visibleFlags(cmd.InheritedFlags()))
			reporting := flagsText(lists.Map(reportFlags, commandsNamed(root, "check")[0].Flag))
			_, err := fmt.Fprintf(cmd.OutOrStdout(), "Flags of every command:\n%s\nFlags of commands that print a report:\n%s", everywhere, reporting)
			return err
		},
	})
}

package rules

import (
	"fmt"
	"slices"
	"strings"

	"github.com/spf13/cobra"
	"k8s.io/cli-runtime/pkg/printers"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/catalog"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/cmd/cli"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/report/ci"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/report/document"
)

type rulesListOptions struct {
	*cli.Shared
	output string
	rules  []model.Meta
}

func newRulesListCommand(sh *cli.Shared) *cobra.Command {
	o := &rulesListOptions{Shared: sh}
	cmd := &cobra.Command{
		Use:   "list [PATTERN...]",
		Short: "List all rules, or only the rules whose id matches a pattern such as pin/*",
		ValidArgsFunction: func(*cobra.Command, []string, string) ([]string, cobra.ShellCompDirective) {
			return groupPatterns(), cobra.ShellCompDirectiveNoFileComp
		},
		RunE: func(_ *cobra.Command, args []string) error {
			if err := o.Complete(args); err != nil {
				return err
			}
			return o.Run()
		},
	}
	cli.AddOutputFlag(cmd.Flags(), &o.output, "table", "table", "json", "yaml", "markdown")
	return cmd
}

func groupPatterns() []string {
	return slices.Compact(lists.Map(catalog.Rules(), func(m model.Meta) string { return groupOf(m.ID) + "/*" }))
}

// Complete selects the rules and checks the flags.
func (o *rulesListOptions) Complete(patterns []string) error {
	if err := o.ChooseOutput(&o.output, "table", "json", "markdown"); err != nil {
		return err
	}
	o.rules = lists.Filter(catalog.Rules(), func(m model.Meta) bool {
		return len(patterns) == 0 || slices.ContainsFunc(patterns, func(p string) bool { return p != "" && model.MatchesWildcard(p, m.ID) })
	})
	if len(o.rules) == 0 {
		return fmt.Errorf("no rule matches %s: give an id or a pattern such as pin/*", strings.Join(patterns, ", "))
	}
	return nil
}

// Run prints the list.
func (o *rulesListOptions) Run() error {
	switch o.output {
	case "json":
		list := lists.Map(o.rules, newRuleJSON)
		return o.JSON(map[string]any{"apiVersion": document.APIVersion, "kind": "RuleList", "items": list})
	case "markdown":
		_, err := o.Out.Write(ruleTable(o.rules, func(m model.Meta) string { return ci.RuleURL(m.ID) }))
		return err
	}
	w := printers.GetNewTabWriter(o.Out)
	fmt.Fprintln(w, "ID\tSEVERITY\tRUNS IN\tTITLE")
	for _, m := range o.rules {
		fmt.Fprintf(w, "%s\t%s\t%s\t%s\n", m.ID, m.Severity, strings.Join(m.RunsIn, ","), m.Title)
	}
	return w.Flush()
}

package rules

import (
	"fmt"
	"strings"

	"github.com/spf13/cobra"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool/secretstate"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/catalog"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/cmd/cli"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/evidence"
)

type rulesExplainOptions struct {
	cli.OutputOptions
	rule model.Meta
	// missing is set instead of rule if the id names a kind of missing input.
	missing *evidence.Kind
	// state is set instead of rule if the id names a state of a NodePool's Secrets.
	state *secretstate.Description
}

func newRulesExplainCommand(sh *cli.Shared) *cobra.Command {
	o := &rulesExplainOptions{OutputOptions: cli.OutputOptions{Shared: sh, Color: "auto"}}
	cmd := &cobra.Command{
		Use:   "explain ID",
		Short: "Explain a rule, or another id that appears in a report",
		Long: `Explain a rule, such as pin/skew: what the rule finds, why that matters and how to fix it, with an
example that fails and an example that passes.

ID can also be the id of a check that a report lists as not evaluated, or a state of a NodePool's
Secrets that explain reports, such as ManagementDrift.`,
		Args: cobra.ExactArgs(1),
		ValidArgsFunction: func(*cobra.Command, []string, string) ([]string, cobra.ShellCompDirective) {
			ids := lists.Map(catalog.Rules(), func(m model.Meta) string { return m.ID + "\t" + m.Title })
			for _, kind := range evidence.Kinds() {
				ids = append(ids, kind.ID+"\t"+kind.Title)
			}
			for _, d := range secretstate.Descriptions() {
				ids = append(ids, string(d.State)+"\t"+d.Situation)
			}
			return ids, cobra.ShellCompDirectiveNoFileComp
		},
		RunE: func(_ *cobra.Command, args []string) error {
			if err := o.Complete(args[0]); err != nil {
				return err
			}
			return o.Run()
		},
	}
	cli.AddOutputFlag(cmd.Flags(), &o.Format, "text", "text", "json", "yaml", "markdown")
	return cmd
}

// Complete finds the rule and checks the flags.
func (o *rulesExplainOptions) Complete(id string) error {
	if err := o.ChooseOutput(&o.Format, "text", "json", "markdown"); err != nil {
		return err
	}
	var ok bool
	if o.rule, ok = catalog.Lookup(id); ok {
		return nil
	}
	if kind, found := evidence.Named(id); found {
		o.missing = &kind
		return nil
	}
	if d, found := secretstate.Describe(id); found {
		o.state = &d
		return nil
	}

	ids := lists.Map(evidence.Kinds(), func(kind evidence.Kind) string { return kind.ID })
	for _, d := range secretstate.Descriptions() {
		ids = append(ids, string(d.State))
	}
	for _, m := range catalog.Rules() {
		ids = append(ids, m.ID)
		if strings.HasSuffix(m.ID, "/"+id) {
			return fmt.Errorf("there is no rule %q: did you mean %q?", id, m.ID)
		}
	}
	if near, ok := model.ClosestWord(id, ids); ok {
		return fmt.Errorf("there is no rule %q: did you mean %q?", id, near)
	}
	return fmt.Errorf("there is no rule %q: 'rules list' shows all rules", id)
}

// Run prints the description.
func (o *rulesExplainOptions) Run() error {
	if o.missing != nil {
		return o.explainMissing(*o.missing)
	}
	if o.state != nil {
		return o.explainState(*o.state)
	}

	switch o.Format {
	case "json":
		return o.JSON(newRuleJSON(o.rule))
	case "markdown":
		_, err := o.Out.Write(rulePage(o.rule))
		return err
	}
	_, err := o.Out.Write(ruleText(o.rule, o.Style()))
	return err
}

func (o *rulesExplainOptions) explainMissing(kind evidence.Kind) error {
	switch o.Format {
	case "json":
		return o.JSON(kind)
	case "markdown":
		_, err := o.Out.Write(evidenceTable(kind))
		return err
	}
	_, err := o.Out.Write(evidenceText(kind, o.Style()))
	return err
}

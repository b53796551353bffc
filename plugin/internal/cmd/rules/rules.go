// Package rules is the `rules` command. It also writes the rule pages of the manual.
package rules

import (
	"strings"

	"github.com/spf13/cobra"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/cmd/cli"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/report/ci"
)

// NewCommand builds `rules`.
func NewCommand(sh *cli.Shared) *cobra.Command {
	cmd := cli.Group(&cobra.Command{
		Use:   "rules",
		Short: "List and explain the rules that the checks apply",
	})
	cmd.AddCommand(newRulesListCommand(sh), newRulesExplainCommand(sh))
	return cmd
}

func groupOf(id string) string {
	group, _, _ := strings.Cut(id, "/")
	return group
}

// ruleJSON is the description of a rule for programs.
type ruleJSON struct {
	ID       string         `json:"id"`
	Severity model.Severity `json:"severity"`
	Title    string         `json:"title"`
	Why      string         `json:"why"`
	Fix      string         `json:"fix"`
	Source   string         `json:"source"`
	RunsIn   []string       `json:"runsIn"`
	URL      string         `json:"url"`
	Fails    exampleJSON    `json:"fails"`
	Passes   exampleJSON    `json:"passes"`
}

type exampleJSON struct {
	Args  string            `json:"args"`
	Files map[string]string `json:"files"`
}

func newRuleJSON(m model.Meta) ruleJSON {
	return ruleJSON{m.ID, m.Severity, m.Title, m.Why, m.Fix, m.Source, m.RunsIn, ci.RuleURL(m.ID), newExampleJSON(m.Fails), newExampleJSON(m.Passes)}
}

func newExampleJSON(e model.Example) exampleJSON {
	out := exampleJSON{Args: e.Args, Files: map[string]string{}}
	for _, f := range exampleFiles(e) {
		out.Files[f.Name] = string(f.Data)
	}
	return out
}

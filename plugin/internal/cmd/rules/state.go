package rules

import (
	"fmt"
	"io"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool/secretstate"
)

// explainState describes a secret state of NodePools.
func (o *rulesExplainOptions) explainState(d secretstate.Description) error {
	meaning := "A NodePool is in this state when " + d.Situation + "."

	var text string
	switch style := o.Style(); o.Format {
	case "json":
		return o.JSON(d)
	case "markdown":
		text = fmt.Sprintf("# %s\n\n%s\n\n## Secrets\n\n%s\n\n## What to do\n\n%s\n", d.State, meaning, markdownText(d.Secrets), d.Action)
	default:
		text = fmt.Sprintf("%s (secret state)\n%s\n", style.Bold(string(d.State)), style.Wrap(meaning, "", ""))
		text += fmt.Sprintf("\n%s\n%s\n", style.Bold("SECRETS"), style.Wrap(d.Secrets, "  ", "  "))
		text += fmt.Sprintf("\n%s\n%s\n", style.Bold("WHAT TO DO"), style.Wrap(d.Action, "  ", "  "))
	}

	_, err := io.WriteString(o.Out, text)
	return err
}

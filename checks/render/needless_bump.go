package render

import (
	"fmt"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

var needlessBumpRule = model.Rule[*Comparison]{
	Meta: model.Meta{
		ID: "render/needless-bump", Severity: model.Warning,
		Title:  "The render version was raised although the output is the same",
		Why:    "A new version may update, restart or replace every machine, here for nothing.",
		Fix:    "Revert the bump. If it is needed for a change that no case covers, pin the new version.",
		Source: ruleSource,
		Fails:  diffExample("3", "4", "hostname: pool-a"),
		Passes: diffExample("3", "3", "hostname: pool-a"),
	},
	Check: checkNeedlessBump,
}

func checkNeedlessBump(c *Comparison, out *model.Sink) {
	if c.Verdict() != NeedlessBump {
		return
	}

	base, what := c.decidingSide()
	f := c.finding(fmt.Sprintf("the version was raised from %s to %s but the output equals that of %s", base.Version.Text(), c.Head.Version.Text(), what))
	out.Report(withFix(f, "revert the bump, unless it is for a change that this output does not show"))
}

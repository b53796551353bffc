package render

import (
	"fmt"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

var needlessBumpRule = model.Rule[*Comparison]{
	Meta: model.Meta{
		ID: "render/needless-bump", Severity: model.Warning,
		Title:  "The render version was raised although the output is the same",
		Why:    "A new render version may update, restart or replace every machine, even though the machines get the same configuration as before.",
		Fix:    "Revert the version bump. If you need the new version for a change that the checked output does not show, keep the version, and record it in the RenderPin file with `kubectl rollout-pin render-version pin`.",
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
	if len(c.unseenChartEdits()) > 0 {
		f := c.finding(fmt.Sprintf("the render version was raised from %s to %s and the chart changed, but the checked cases render the same output as in %s", base.Version.Text(), c.Head.Version.Text(), what))
		out.Report(withFix(f, "keep the new version if the change alters the output for other values, and add a case with such values to the RenderPin"))
		return
	}

	f := c.finding(fmt.Sprintf("the render version was raised from %s to %s, but the rendered output is the same as in %s, so machines may be updated for nothing", base.Version.Text(), c.Head.Version.Text(), what))
	out.Report(withFix(f, "revert the version bump, unless you need it for a change that the checked output does not show"))
}

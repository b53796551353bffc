package render

import (
	"fmt"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

var versionSkippedRule = model.Rule[*Comparison]{
	Meta: model.Meta{
		ID: "render/version-skipped", Severity: model.Info,
		Title:  "The render version was raised by more than one",
		Why:    "This is normal after merging two changes, but it may be a typo.",
		Fix:    "None is needed if this is intended.",
		Source: ruleSource,
		Fails:  diffExample("3", "6", "hostname: pool-b"),
		Passes: diffExample("3", "4", "hostname: pool-b"),
	},
	Check: func(c *Comparison, out *model.Sink) {
		if n := c.Skipped(); n > 0 {
			out.Report(c.finding(fmt.Sprintf("the version was raised by %d at once, to %d", n+1, c.Head.Version.Number)))
		}
	},
}

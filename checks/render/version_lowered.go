package render

import (
	"fmt"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

var versionLoweredRule = model.Rule[*Comparison]{
	Meta: model.Meta{
		ID: "render/version-lowered", Severity: model.Error,
		Title:  "The render version is lower than before",
		Why:    "The version may have been used before, so a machine may treat new output as already applied.",
		Fix:    "Raise the version above the highest one ever released, even when you revert the output.",
		Source: ruleSource,
		Fails:  diffExample("4", "3", "hostname: pool-b"),
		Passes: diffExample("4", "5", "hostname: pool-b"),
	},
	Check: onVerdict(VersionLowered, func(c *Comparison) string {
		base, what := c.decidingSide()
		return fmt.Sprintf("the version is %s, but %s has %s: raise it%s", c.Head.Version.Text(), what, base.Version.Text(), c.Head.Version.locationText())
	}),
}

package render

import "github.com/rollout-pin/kubectl-rollout-pin/internal/model"

var versionUnreadableRule = model.Rule[*Comparison]{
	Meta: model.Meta{
		ID: "render/version-unreadable", Severity: model.Error,
		Title:  "The render version cannot be read",
		Why:    "The change cannot be evaluated without the version, so the check fails.",
		Fix:    "Point the version source at one integer or semantic version.",
		Source: ruleSource,
		Fails:  gitopsExample("", ""),
		Passes: gitopsExample("3", "4"),
	},
	Check: func(c *Comparison, out *model.Sink) {
		if err := c.versionErr(); err != nil {
			f := c.finding("the render version cannot be read: " + err.Error())
			out.Report(withFix(f, "write one integer or semantic version there, or name the place that has it"))
		}
	},
}

package render

import "github.com/rollout-pin/kubectl-rollout-pin/internal/model"

var unpinnedRule = model.Rule[*Comparison]{
	Meta: model.Meta{
		ID: "render/unpinned", Severity: model.Info,
		Title:  "Nothing is pinned yet",
		Why:    "Changes to the output cannot be detected until it is pinned.",
		Fix:    "Run `kubectl rollout-pin render-version pin` and commit the file.",
		Source: ruleSource,
		Fails:  pinExample(7, 0, ""),
		Passes: pinExample(7, 7, exampleFingerprint),
	},
	Check: onVerdict(Unpinned, func(c *Comparison) string {
		return "nothing is pinned yet: run " + c.PinCommand
	}),
}

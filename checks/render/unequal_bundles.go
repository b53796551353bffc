package render

import (
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

var unequalBundlesRule = model.Rule[*Comparison]{
	Meta: model.Meta{
		ID: "render/unequal-bundles", Severity: model.Error,
		Title:  "Two renders of the same inputs contain different documents",
		Why:    "To find the secret values, `render-version` compares renders that were made from the same inputs with different secrets. If a document is in only one render, the inputs were not the same. If the renders have the same documents but different fields, `render-version init` reports a warning.",
		Fix:    "Render the output again each time with the same tool and the same inputs, and change only the secrets.",
		Source: ruleSource,
		Fails:  bundlesExample("kind: Other"),
		Passes: bundlesExample("kind: NodeConfig"),
	},
	Check: func(c *Comparison, out *model.Sink) {
		if names := c.Unequal(); len(names) > 0 {
			f := c.finding("renders of the same inputs must contain the same documents, but only some renders have " + strings.Join(names, ", "))
			out.Report(withFix(f, "render the output again from the same inputs, so that only the secrets differ"))
		}
	},
}

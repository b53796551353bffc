package render

import (
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

var unequalBundlesRule = model.Rule[*Comparison]{
	Meta: model.Meta{
		ID: "render/unequal-bundles", Severity: model.Error,
		Title:  "The renders of a case contain different documents",
		Why:    "Secrets are found by comparing renders of the same inputs. A document that only one render has means that the inputs differ.",
		Fix:    "Produce all renders of the case from the same inputs with the same renderer.",
		Source: ruleSource,
		Fails:  bundlesExample("kind: Other"),
		Passes: bundlesExample("kind: NodeConfig"),
	},
	Check: func(c *Comparison, out *model.Sink) {
		if names := c.Unequal(); len(names) > 0 {
			f := c.finding("only some renders have " + strings.Join(names, ", "))
			out.Report(withFix(f, "render them again from the same inputs, so that only the secrets differ"))
		}
	},
}

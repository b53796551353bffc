package render

import (
	"fmt"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

var missingBumpRule = model.Rule[*Comparison]{
	Meta: model.Meta{
		ID: "render/missing-bump", Severity: model.Error,
		Title:  "The rendered output changed and the render version did not",
		Why:    "Machines that are updated only when the render version changes keep the old output.",
		Fix:    "Raise the render version in the same change and pin the new state.",
		Source: source,
		Fails:  diffExample("3", "3", "hostname: pool-b"),
		Passes: diffExample("3", "4", "hostname: pool-b"),
	},
	Check: checkMissingBump,
}

func checkMissingBump(c *Comparison, out *model.Sink) {
	skipDropped(c, out)
	skipNewCases(c, out)
	if c.Verdict() != MissingBump {
		return
	}

	base, what := c.before()
	out.Report(c.finding(fmt.Sprintf("the output%s differs from %s but the render version is %s on both sides, so machines may not get the change; raise it%s",
		c.moved(base), what, base.Version.Text(), c.Head.Version.place())))
}

// skipDropped tells which documents inside strings drop out as a whole for a secret in
// them, so that an output which changed there does not pass for the same.
func skipDropped(c *Comparison, out *model.Sink) {
	var dropped []string
	for _, o := range c.Head.Outputs {
		for _, d := range o.Documents {
			for _, e := range d.Entries {
				if e.Document {
					dropped = append(dropped, e.Path+" of "+inCase(o.Case, d.Label))
				}
			}
		}
	}
	if len(dropped) > 0 {
		out.Skip(model.NotEvaluated{
			ID: "embedded", Because: "these values are embedded documents that contain a secret, so other changes in them are not detected: " + lists.Few(dropped, fewMoved),
			How: "set spec.openEmbedded: true in the pin, or use --open-embedded",
		})
	}
}

// skipNewCases names the cases for which nothing shows whether they need a bump.
func skipNewCases(c *Comparison, out *model.Sink) {
	if c.Base == nil || c.Head.Version.since(c.Base.Version) != unbumped {
		return
	}
	if added := c.Head.casesAddedSince(c.Base); len(added) > 0 && c.Verdict() != MissingBump {
		out.Skip(model.NotEvaluated{
			ID: "base", Because: "the base has no output for these new cases: " + lists.Few(added, fewMoved),
			How: "raise the version if the change alters what their inputs render",
		})
	}
}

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
		Why:    "The render version is the version of the chart or program that generates your node configuration. If machines are updated only when that version changes, running machines keep the old configuration, while new machines may get the new one.",
		Fix:    "Raise the render version in the same change. If you use a RenderPin file, also run `kubectl rollout-pin render-version pin` to record the new version and output, and commit the file.",
		Source: ruleSource,
		Fails:  diffExample("3", "3", "hostname: pool-b"),
		Passes: diffExample("3", "4", "hostname: pool-b"),
	},
	Check: checkMissingBump,
}

func checkMissingBump(c *Comparison, out *model.Sink) {
	noteDroppedDocuments(c, out)
	noteNewCases(c, out)
	noteUnequalFields(c, out)
	noteUnseenChartEdits(c, out)
	if c.Verdict() != MissingBump {
		return
	}

	base, what := c.decidingSide()
	f := c.finding(fmt.Sprintf("the rendered output differs from %s, but the render version is still %s, so running machines may not get the change%s",
		what, base.Version.Text(), c.changesText(base)))
	advice := "raise the version" + c.Head.Version.locationText()
	if c.PinCommand != "" {
		advice += ", and then run " + c.PinCommand
	}
	out.Report(withFix(f, advice))
}

// noteNewCases adds a note for cases (sets of inputs) that the base lacks, since it is unknown whether
// they need a new version.
func noteNewCases(c *Comparison, out *model.Sink) {
	if c.Base == nil || c.Head.Version.changeSince(c.Base.Version) != unbumped {
		return
	}
	if added := c.Head.casesAddedSince(c.Base); len(added) > 0 && c.Verdict() != MissingBump {
		out.Skip(model.NotEvaluated{
			ID: "base", Because: "the base has no output for these new cases (sets of inputs) of the RenderPin: " + lists.JoinAtMost(added, maxNamed),
			How: "raise the version if your change alters the output for the inputs of those cases",
		})
	}
}

package render

import (
	"fmt"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

var stalePinRule = model.Rule[*Comparison]{
	Meta: model.Meta{
		ID: "render/stale-pin", Severity: model.Error,
		Title:  "The RenderPin file was not updated for a new version or a new set of inputs",
		Why:    "The RenderPin file records the version and a fingerprint of the output for each case (a set of inputs). If that record is out of date, the next change is compared with the wrong output.",
		Fix:    "Run `kubectl rollout-pin render-version pin` to record the current version and output in the RenderPin file, and commit that file.",
		Source: ruleSource,
		Fails:  pinExample(8, 7, zeroFingerprint),
		Passes: pinExample(7, 7, exampleFingerprint),
	},
	Check: onVerdict(StalePin, stalePinMessage),
}

func stalePinMessage(c *Comparison) string {
	pin := c.Pinned.Side()
	if c.outputChangeSince(pin) == onlyCasesAdded {
		return fmt.Sprintf("the RenderPin records no output for the new cases (%s): run %s; adding a case needs no new version", lists.JoinAtMost(c.Head.casesAddedSince(pin), maxNamed), c.PinCommand)
	}
	return fmt.Sprintf("the version was raised from %s to %s and the output changed, but the RenderPin was not updated: run %s%s",
		pin.Version.Text(), c.Head.Version.Text(), c.PinCommand, c.changesText(pin))
}

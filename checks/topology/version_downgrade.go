package topology

import (
	"fmt"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/version"
)

var versionDowngrade = Rule{Meta: model.Meta{
	ID: downgradeID, Severity: model.Error,
	Title:  "The topology version is downgraded",
	Why:    "The webhook refuses a lower version. It compares only major, minor and patch. Other downgrades are accepted and then fail in the controller: see " + unplannableID + ".",
	Fix:    "Keep the version, or use a newer one.",
	Source: "webhooks and topology controller of Cluster API",
	Fails:  updateExample(cluster("v1.31.4", "md-0"), cluster("v1.32.1", "md-0")),
	Passes: updateExample(cluster("v1.32.1", "md-0"), cluster("v1.31.4", "md-0")),
}, Check: func(c *Change, out *model.Sink) {
	c.noteInvalidOldVersions(out)
	reportRefusals(downgradeID, "keep the current version, or use a newer one")(c, out)
}}

func (c *Change) downgradeRefusal() *refusal {
	if !version.Older(c.To(), c.From(), version.CoreOnly) {
		return nil
	}
	return &refusal{rule: downgradeID, text: fmt.Sprintf("the topology version cannot be downgraded from %s to %s", c.From(), c.To())}
}

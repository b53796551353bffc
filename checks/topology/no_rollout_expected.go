package topology

import (
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/version"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

var noRolloutExpected = Rule{Meta: model.Meta{
	ID: noRolloutID, Severity: model.Info,
	Title: "Adding or removing this pin replaces no machines",
	Why: aboutPins +
		"No machines are replaced if you pin a pool to the version that it runs, or remove a pin that equals the Cluster's version, because the pool's version stays the same. " +
		"Other edits of the pool's entry still take effect immediately. Cluster API does not postpone edits of a pinned pool during an upgrade of the Cluster.",
	Fix:    "You do not need to do anything.",
	Source: "Cluster API proposal 20260706 (worker version pinning), Workflow",
	Fails:  updateExample(cluster("v1.32.0", "md-0@v1.32.0"), cluster("v1.32.0", "md-0"), workerYAML("md-0", "v1.32.0")),
	Passes: updateExample(cluster("v1.32.0", "md-0"), cluster("v1.32.0", "md-0"), workerYAML("md-0", "v1.32.0")),
}, Check: eachPool(func(c *Change, p *Pool, out *model.Sink) {
	running, assumed := c.runningVersion(p)
	var f model.Finding
	switch {
	case p.isFirstPin() && version.SameText(p.pin, running):
		f = c.pinFinding(p, "%s is pinned to the version that it already runs, so adding the pin replaces no machines", p)
	case p.isPinRemoved() && version.SameText(p.oldPin, running):
		f = c.pinFinding(p, "%s already runs the Cluster's version, so removing its pin replaces no machines", p)
	default:
		return
	}
	if other := p.otherEdits(); len(other) > 0 {
		f.Message += "; the other edits of the pool's entry (" + joinAll(other) + ") take effect immediately"
	}
	out.Report(markIfVersionAssumed(f, assumed))
})}

// otherEdits lists the fields of the entry, except its pin, that differ.
func (p *Pool) otherEdits() []string {
	return lists.Filter(model.Keys(p.New.Value, p.Old.Value), func(key string) bool {
		return key != "version" && !sameValue(p.New.Get(key), p.Old.Get(key))
	})
}

// noRolloutID is reported only if nothing is refused; see dropSuperseded.
const noRolloutID = "pin/no-rollout-expected"

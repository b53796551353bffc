package topology

import (
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/version"
)

var noRolloutExpected = Rule{Meta: model.Meta{
	ID: noRolloutID, Severity: model.Info,
	Title:  "Pinning or unpinning rolls nothing",
	Why:    "Setting the first pin to the running version, and removing a pin that equals the topology version, only change where the pool's version comes from. Other edits of the entry apply at once: a pinned pool is never frozen by an upgrade.",
	Fix:    "Nothing.",
	Source: "Cluster API proposal 20260706 (worker version pinning), Workflow",
	Fails:  updateExample(cluster("v1.32.0", "md-0@v1.32.0"), cluster("v1.32.0", "md-0"), workerYAML("md-0", "v1.32.0")),
	Passes: updateExample(cluster("v1.32.0", "md-0"), cluster("v1.32.0", "md-0"), workerYAML("md-0", "v1.32.0")),
}, Check: eachPool(func(c *Change, p *Pool, out *model.Sink) {
	running, assumed := c.runningVersion(p)
	var f model.Finding
	switch {
	case p.isFirstPin() && version.SameText(p.pin, running):
		f = c.pinFinding(p, "%s is pinned to the version that it runs: that alone rolls nothing", p)
	case p.isPinRemoved() && version.SameText(p.oldPin, running):
		f = c.pinFinding(p, "%s follows the topology again at the version that it runs: that alone rolls nothing", p)
	default:
		return
	}
	if other := p.otherEdits(); len(other) > 0 {
		f.Message += "; the other edits of the entry (" + joinAll(other) + ") apply at once"
	}
	out.Report(markIfVersionAssumed(f, assumed))
})}

// otherEdits lists the fields of the entry, except its pin, that differ.
func (p *Pool) otherEdits() []string {
	var out []string
	seen := map[string]bool{"version": true}
	for _, side := range []*Entry{p.New, p.Old} {
		for key := range side.Fields() {
			if !seen[key] && !sameValue(p.New.Get(key), p.Old.Get(key)) {
				out = append(out, key)
			}
			seen[key] = true
		}
	}
	return out
}

// noRolloutID is reported only if nothing is refused; see dropSuperseded.
const noRolloutID = "pin/no-rollout-expected"

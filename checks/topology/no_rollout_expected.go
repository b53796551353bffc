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
	Fails:  update(cluster("v1.32.0", "md-0@v1.32.0"), cluster("v1.32.0", "md-0"), runs("md-0", "v1.32.0")),
	Passes: update(cluster("v1.32.0", "md-0"), cluster("v1.32.0", "md-0"), runs("md-0", "v1.32.0")),
}, Check: eachPool(func(c *Change, p *Pool, out *model.Sink) {
	running, assumed := c.running(p)
	var f model.Finding
	switch {
	case p.firstPin() && version.SameString(p.pin, running):
		f = c.findPin(p, "%s is pinned to the version that it runs: that alone rolls nothing", p)
	case p.unpinned() && version.SameString(p.oldPin, running):
		f = c.findPin(p, "%s follows the topology again at the version that it runs: that alone rolls nothing", p)
	default:
		return
	}
	if other := p.otherEdits(); len(other) > 0 {
		f.Message += "; the other edits of the entry (" + list(other) + ") apply at once"
	}
	out.Report(assumeRunning(f, assumed))
})}

// otherEdits lists the fields of the entry, except its pin, that differ.
func (p *Pool) otherEdits() []string {
	var out []string
	seen := map[string]bool{"version": true}
	for _, side := range []*Entry{p.New, p.Old} {
		for key := range side.Fields() {
			if !seen[key] && !same(p.New.Get(key), p.Old.Get(key)) {
				out = append(out, key)
			}
			seen[key] = true
		}
	}
	return out
}

// noRolloutID is told only when nothing is refused; see precedence.
const noRolloutID = "pin/no-rollout-expected"

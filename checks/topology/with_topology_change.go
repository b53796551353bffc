package topology

import "github.com/rollout-pin/kubectl-rollout-pin/internal/model"

const withTopologyChangeID = "pin/with-topology-change"

var withTopologyChange = Rule{Meta: model.Meta{
	ID: withTopologyChangeID, Severity: model.Warning,
	Title: "A pool's pinned version and the Cluster's version change together",
	Why: aboutPins +
		"If you edit a pin and spec.topology.version in one change, the pool and the control plane can start to replace their machines at the same time. A mistake is then hard to revert.",
	Fix: "Make two changes. To add or remove a pin, edit the pin first, and then upgrade the Cluster. " +
		"To raise a pin, upgrade the Cluster first, unless the pool would then be more than three minor versions behind.",
	Source: "Cluster API proposal 20260706 (worker version pinning)",
	Fails:  updateExample(cluster("v1.34.0", "md-0@v1.33.0"), cluster("v1.33.0", "md-0@v1.32.0")),
	Passes: updateExample(cluster("v1.34.0", "md-0@v1.32.0"), cluster("v1.33.0", "md-0@v1.32.0")),
}, Check: eachPool(func(c *Change, p *Pool, out *model.Sink) {
	if !c.changesVersion() {
		return
	}
	if !p.existsBeforeAndAfter() || !p.isPinEdited() {
		return
	}

	// This advice is for a change that is accepted. See withConsistentAdvice for one that is refused.
	f := c.pinFinding(p, "the pinned version of %s and the Cluster's version are edited in the same change, which makes a mistake hard to revert", p)
	switch {
	case p.isFirstPin():
		f = withAdvice(f, "make two changes: set the pin first, then upgrade the Cluster to %s. Otherwise, the pool's upgrade can start before the pin takes effect", c.To())
	case p.isPinRemoved():
		f = withAdvice(f, "make two changes: remove the pin first, then upgrade the Cluster to %s", c.To())
	default:
		f = withAdvice(f, "make two changes: upgrade the Cluster to %s first, then edit the pin", c.To())
	}
	out.Report(f)
})}

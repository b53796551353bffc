package topology

import "github.com/rollout-pin/kubectl-rollout-pin/internal/model"

var pinAboveControlPlane = Rule{Meta: model.Meta{
	ID: "pin/above-control-plane", Severity: model.Error,
	Title: "A pin is above the control plane",
	Why: "A kubelet must never be newer than the API server. The limit is the lowest of the topology version before and after, and the control plane's " +
		"desired and running versions: a pool that is raised together with the topology would start before the control plane does. The whole version counts, with patch and pre-release.",
	Fix:    "Pin the pools that must not roll, raise the topology version, and raise this pin once the control plane runs it.",
	Source: "Cluster API proposal 20260706 (worker version pinning), Behavior",
	Fails:  update(cluster("v1.32.0", "md-0@v1.33.0"), cluster("v1.32.0", "md-0@v1.32.0")),
	Passes: update(cluster("v1.32.4", "md-0@v1.32.0"), cluster("v1.32.0", "md-0@v1.32.0")),
	CEL: eachPinned("p.above",
		"'the pin ' + p.pin + ' is above the control plane, which goes through ' + variables.ceilings.join(', ') + ': pin the pools that must not roll, raise the topology version, and raise this pin once the control plane runs it'"),
}, Check: func(c *Change, out *model.Sink) {
	if c.Kind == Update && c.pinned() {
		c.skipControlPlane(out)
	}
	for _, p := range c.Pools {
		if !p.pinned() {
			continue
		}
		if limit, ok := c.exceededCeiling(p); ok {
			out.Report(c.above(p, limit))
		}
	}
}}

package topology

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/version"
)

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

// exceededCeiling finds the lowest version that the pin is above.
func (c *Change) exceededCeiling(p *Pool) (limit version.Version, ok bool) {
	for _, v := range c.ceilings() {
		if version.Newer(p.pin, v, c.ceilingMode()) {
			limit, ok = version.Lowest(limit, v), true
		}
	}
	return limit, ok
}

func (c *Change) above(p *Pool, limit version.Version) model.Finding {
	f := c.findPin(p, "the pin %s of %s is above the control plane, whose lowest version during the change is %s", p.pin, p, limit)
	if version.SameRelease(limit, p.pin) || version.Compare(limit, p.pin, version.CoreOnly) == version.Equal {
		f.Message += "; only the pre-release or the build differs"
	}
	observed := []version.Version{c.To(), c.controlPlane.spec, c.controlPlane.lowest}
	if c.git && !slices.ContainsFunc(observed, func(v version.Version) bool { return !v.IsZero() && version.Newer(p.pin, v, c.ceilingMode()) }) {
		f = assume(f, "the cluster matches the base")
	}
	followers := c.named(func(other *Pool) bool { return other.kept() && !other.pinned() })
	if len(followers) > 0 && version.Newer(p.pin, c.To(), version.BuildTags) {
		return fix(f, "pin %s first, or they roll too; then raise the topology version to at least %s, and this pin once the control plane runs it", names(followers), p.pin)
	}
	return fix(f, "raise the topology version to at least %s first, and the pin once the control plane runs it", p.pin)
}

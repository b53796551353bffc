package topology

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/version"
)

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

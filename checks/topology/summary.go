package topology

import (
	"fmt"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/topology/plan"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/poolspec"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/version"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// Stay describes a pool that does not follow a new topology version, because of a pin (a version of its
// own) or an annotation.
type Stay struct {
	Pool string
	// Version is zero if the base does not show it.
	Version version.Version
	// Why is "pinned" or the annotation that keeps the pool back.
	Why string
	// Headroom is how many minors the control plane may still go up.
	Headroom int
	// Uncertain is true if the pool may be upgraded all the same, because its pin may be ignored.
	Uncertain bool
}

// heldPools describes the pools that stay at their version while the topology upgrades.
func (c *Change) heldPools() []Stay {
	held := lists.Set(c.plan.Held)
	var out []Stay
	for _, p := range c.Pools {
		if !held[p.String()] || p.New == nil {
			continue
		}
		s := Stay{Pool: p.String(), Version: p.pin, Why: "pinned", Uncertain: c.mayIgnorePin(p)}
		if !p.isPinned() {
			_, s.Why = p.New.holdingAnnotation()
			s.Version, _ = c.runningVersion(p)
		}
		s.Headroom = plan.Headroom(c.To(), s.Version)
		if c.mayAlreadyBeBehind(p) {
			s.Version = version.Version{}
		}
		out = append(out, s)
	}
	return out
}

// Headline returns the topology version for a title: "v1.31.4 -> v1.32.1", or one if it is unchanged.
func (c *Change) Headline() string {
	from, to := c.From(), c.To()
	switch {
	case c.changesVersion():
		return fmt.Sprintf("%s -> %s", from, to)
	case !to.IsZero():
		return to.String()
	}
	return c.New.version.Text()
}

// Paused reports whether nothing is reconciled until the Cluster is unpaused.
func (c *Change) Paused() bool { return poolspec.TopologyPause(c.New.Object).Active() }

// Present returns the control plane's version before the change, or zero for a new Cluster.
func (c *Change) Present() version.Version {
	if c.isCreate() {
		return version.Version{}
	}
	v, _ := c.currentControlPlaneVersion()
	return v
}

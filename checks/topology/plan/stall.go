package plan

import (
	"fmt"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/version"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// Stall is an upgrade that cannot continue. It waits for deferred pools, which the control plane must
// not leave too far behind, or for machines that must be replaced by hand.
type Stall struct {
	// Pools are the pools that block the upgrade.
	Pools []Pool
	// Manual is true if their machines must be replaced by hand.
	Manual bool
	// ControlPlane is where the control plane stays.
	ControlPlane version.Version
	// Waiting names what the stall blocks.
	Waiting []string
}

// stallByDeferredPools returns a Stall if deferred pools keep the control plane at its current version.
func stallByDeferredPools(in Input) *Stall {
	if version.SameNormalForm(in.ControlPlane, in.To) {
		return nil
	}
	s := &Stall{ControlPlane: in.ControlPlane}
	for _, p := range in.Pools {
		switch {
		case p.isDeferred() && Headroom(in.ControlPlane, p.Running) <= 0: // the pool is already at the skew limit
			s.Pools = append(s.Pools, p)
		case p.followsTopology() || p.Presence == Added:
			s.Waiting = append(s.Waiting, p.String())
		}
	}
	if len(s.Pools) == 0 {
		return nil
	}
	return s
}

// stallByManualPools returns the pools of a step that can start, and a Stall if anything is blocked. A
// manually replaced pool keeps its concurrency slot, and blocks the control plane's next step.
func stallByManualPools(in Input, upgrading []Pool) ([]Pool, *Stall) {
	s := &Stall{ControlPlane: in.ControlPlane, Manual: true}
	slotsTaken := map[Lane]int{}
	var starting []Pool
	for _, p := range upgrading {
		if slotsTaken[p.Lane] >= in.Concurrency {
			s.Waiting = append(s.Waiting, p.String())
			continue
		}
		starting = append(starting, p)
		if p.Manual {
			s.Pools = append(s.Pools, p)
			slotsTaken[p.Lane]++
		}
	}
	if len(s.Pools) > 0 && !version.SameNormalForm(in.ControlPlane, in.To) {
		s.Waiting = append(s.Waiting, "the control plane")
	}
	if len(s.Waiting) == 0 {
		return starting, nil
	}
	return starting, s
}

// maxListed is how many pools a message lists before it counts the rest.
const maxListed = 5

// String names the pools, their versions and the version of the control plane.
func (s *Stall) String() string {
	if s == nil {
		return ""
	}
	pools := lists.Map(s.Pools, func(p Pool) string { return fmt.Sprintf("%s at %s", p, p.Running) })
	text := fmt.Sprintf("%s stops the control plane at %s", abbreviateNames(pools), s.ControlPlane)
	if s.Manual {
		text = fmt.Sprintf("%s waits until its machines are replaced manually; the control plane is at %s", abbreviateNames(pools), s.ControlPlane)
	}
	if len(s.Waiting) > 0 {
		text += "; this blocks " + abbreviateNames(s.Waiting)
	}
	return text
}

func abbreviateNames(names []string) string { return lists.JoinAtMost(names, maxListed) }

package plan

import (
	"fmt"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/version"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// Stall is an upgrade that waits: for pools which an annotation keeps back, since
// the control plane does not leave a stop before every follower is there, or for
// people.
type Stall struct {
	// Pools keep the others waiting.
	Pools []Pool
	// Manual is true when they wait for people to replace their machines.
	Manual bool
	// ControlPlane is where the control plane stays.
	ControlPlane version.Version
	// Waiting names the pools that stay at the stop too, without a say.
	Waiting []string
}

// stalled finds the pools that keep the control plane at its present version
// after everything else has come up to it.
func stalled(in Input) *Stall {
	if version.SamePrinted(in.ControlPlane, in.To) {
		return nil
	}
	s := &Stall{ControlPlane: in.ControlPlane}
	for _, p := range in.Pools {
		switch {
		case p.back() && Headroom(in.ControlPlane, p.Running) <= 0:
			s.Pools = append(s.Pools, p)
		case p.follows() || p.Presence == Added:
			s.Waiting = append(s.Waiting, p.String())
		}
	}
	if len(s.Pools) == 0 {
		return nil
	}
	return s
}

// byHand splits the pools of a step into those that start and those that find no
// place: each pool that waits for people takes one of its lane for good. The control
// plane goes nowhere either while any pool is on its way.
func byHand(in Input, moving []Pool) ([]Pool, *Stall) {
	s := &Stall{ControlPlane: in.ControlPlane, Manual: true}
	taken, start := map[Lane]int{}, []Pool(nil)
	for _, p := range moving {
		if taken[p.Lane] >= in.Concurrency {
			s.Waiting = append(s.Waiting, p.String())
			continue
		}
		start = append(start, p)
		if p.Manual {
			s.Pools = append(s.Pools, p)
			taken[p.Lane]++
		}
	}
	if len(s.Pools) > 0 && !version.SamePrinted(in.ControlPlane, in.To) {
		s.Waiting = append(s.Waiting, "the control plane")
	}
	if len(s.Waiting) == 0 {
		return start, nil
	}
	return start, s
}

// named is how many pools a sentence names before it counts the rest.
const named = 5

// String names the pools, their versions and the version of the control plane.
func (s *Stall) String() string {
	if s == nil {
		return ""
	}
	pools := lists.Map(s.Pools, func(p Pool) string { return fmt.Sprintf("%s at %s", p, p.Running) })
	text := fmt.Sprintf("%s stops the control plane at %s", enumerate(pools), s.ControlPlane)
	if s.Manual {
		text = fmt.Sprintf("%s waits until its machines are replaced manually; the control plane is at %s", enumerate(pools), s.ControlPlane)
	}
	if len(s.Waiting) > 0 {
		text += "; this blocks " + enumerate(s.Waiting)
	}
	return text
}

func enumerate(names []string) string { return lists.Few(names, named) }

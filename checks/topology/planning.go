package topology

import (
	"errors"
	"fmt"
	"slices"
	"strconv"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/topology/plan"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/version"
)

// makePlan asks the planner, unless the versions leave nothing to plan with.
func (c *Change) makePlan() {
	blank := slices.ContainsFunc(c.New.entries, func(e *Entry) bool { return e.pin.blank })
	if c.adopted || blank {
		return
	}

	fromUnreadable := !c.creates() && c.From().IsZero()
	if fromUnreadable || c.To().IsZero() {
		return
	}
	c.plannable = true
	c.plan, c.planErr = plan.Compute(c.planning())
}

// planned is the whole input of the plan, empty where there is none.
func (c *Change) planned() plan.Input {
	if !c.plannable {
		return plan.Input{}
	}
	return c.planning()
}

// present is the version of the control plane before the change, the persisted one
// where none is known.
func (c *Change) present() (v version.Version, assumed bool) {
	switch {
	case !c.plannable:
		return v, false
	case !c.controlPlane.known():
		return c.From(), true
	}
	return c.controlPlane.spec, false
}

func (c *Change) planning() plan.Input {
	in := plan.Input{
		Create: c.creates(), From: c.From(), To: c.To(), Lowest: c.controlPlane.lowest,
		Concurrency: c.concurrency(),
	}
	in.ControlPlane, in.ControlPlaneAssumed = c.present()
	if c.newestRelease.LacksChains() {
		in.ClassKnown = true // whatever it lists, that release ignores
	} else if c.class != nil {
		in.ClassKnown, in.ClassVersions, in.Extension = true, c.class.parsed(), c.class.extension
	}
	in.Pools = make([]plan.Pool, 0, len(c.Pools))
	for _, p := range c.Pools {
		in.Pools = append(in.Pools, c.planPool(p))
	}
	return in
}

func (c *Change) planPool(p *Pool) plan.Pool {
	out := plan.Pool{Lane: p.Lane, Name: p.Name, OldPin: p.oldPin, Pin: p.pin}
	out.Running, out.Assumed = c.running(p)
	switch {
	case p.Old == nil:
		out.Presence = plan.Added
	case p.New == nil:
		out.Presence = plan.Removed
	}
	out.Back = p.New != nil && p.New.back
	_, why := c.byHand(p)
	out.Manual = why != ""
	out.WasBack = p.Old != nil && p.Old.back
	return out
}

// concurrency of each lane; an unusable annotation is reported elsewhere.
func (c *Change) concurrency() int {
	text, _ := c.New.annotation(concurrencyAnnotation)
	n, err := strconv.Atoi(text)
	if err != nil {
		return 1
	}
	return max(1, n)
}

// unplannable is the planner's complaint, nil when there is none.
func (c *Change) unplannable() error {
	if c.plannable && errors.Is(c.planErr, plan.ErrUnplannable) {
		return c.planErr
	}
	return nil
}

// undecided says what the steps depend on where missing evidence leaves none that
// is sure to be taken; empty when the steps are known.
func (c *Change) undecided() string {
	switch {
	case !c.plannable || !errors.Is(c.planErr, plan.ErrUndecided):
		return ""
	case c.class == nil:
		return c.branches()
	}
	return "the upgrade plan extension of ClusterClass " + c.New.class.String() + " decides the steps; " + c.route()
}

// branches are the two worlds of an unknown class when minors lie between.
func (c *Change) branches() string {
	return "it is refused unless ClusterClass " + c.New.class.String() + " lists versions in between; then " + c.route()
}

// route names the minors that lie on the way.
func (c *Change) route() string {
	present, _ := c.present()
	to, first, last := c.To(), present.Minor()+1, c.To().Minor()-1
	if first == last {
		return fmt.Sprintf("the control plane goes through %s to %s", version.MinorOf(to.Major(), first), to)
	}
	return fmt.Sprintf("the control plane goes through every minor from %s to %s, and then to %s", version.MinorOf(to.Major(), first), version.MinorOf(to.Major(), last), to)
}

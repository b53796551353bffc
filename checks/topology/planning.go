package topology

import (
	"errors"
	"fmt"
	"slices"
	"strconv"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/topology/plan"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/poolspec"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/version"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wellknown"
)

// makePlan computes the steps of the upgrade from c.From to c.To, the old and the new topology version.
// It leaves c.plannable false if the topology is added, or a version is missing, invalid or unresolved.
func (c *Change) makePlan() {
	hasUnresolvedPin := slices.ContainsFunc(c.New.entries, func(e *Entry) bool { return e.pin.isPlaceholder })
	if c.topologyAdded || hasUnresolvedPin {
		return
	}

	fromUnreadable := !c.isCreate() && c.From().IsZero()
	if fromUnreadable || c.To().IsZero() {
		return
	}
	c.plannable = true
	c.plan, c.planErr = plan.Compute(c.planInput())
}

func (c *Change) planInputIfPlannable() plan.Input {
	if !c.plannable {
		return plan.Input{}
	}
	return c.planInput()
}

// currentControlPlaneVersion returns the version before the change. If the control plane is unknown, it
// returns the old topology version, and assumed is true.
func (c *Change) currentControlPlaneVersion() (v version.Version, assumed bool) {
	switch {
	case !c.plannable:
		return v, false
	case !c.controlPlane.isKnown():
		return c.From(), true
	}
	return c.controlPlane.desiredVersion, false
}

func (c *Change) planInput() plan.Input {
	in := plan.Input{
		Create: c.isCreate(), From: c.From(), To: c.To(), Lowest: c.controlPlane.lowestRunning,
		Concurrency: c.concurrency(),
	}
	in.ControlPlane, in.ControlPlaneAssumed = c.currentControlPlaneVersion()
	if c.newestCAPIRelease.LacksChainedUpgrades() {
		in.ClassKnown = true // before v1.12, Cluster API ignores kubernetesVersions, so the class does not matter
	} else if c.class != nil {
		in.ClassKnown = true
		in.ClassVersions = c.class.parsedVersions()
		in.Extension = c.class.hasPlanExtension
	}
	in.Pools = make([]plan.Pool, 0, len(c.Pools))
	for _, p := range c.Pools {
		in.Pools = append(in.Pools, c.planPool(p))
	}
	return in
}

// planPool converts a pool for the planner.
func (c *Change) planPool(p *Pool) plan.Pool {
	wasDeferred := p.Old != nil && p.Old.upgradeHeld
	isDeferred := p.New != nil && p.New.upgradeHeld
	out := plan.Pool{
		Lane: p.Lane, Name: p.Name, OldPin: p.oldPin, Pin: p.pin,
		WasBack: wasDeferred, Back: isDeferred, Manual: c.needsManualReplacement(p),
	}
	out.Running, out.Assumed = c.runningVersion(p)
	switch {
	case p.Old == nil:
		out.Presence = plan.Added
	case p.New == nil:
		out.Presence = plan.Removed
	}
	return out
}

// concurrency returns how many pools of one kind upgrade at a time. Another rule reports an invalid annotation.
func (c *Change) concurrency() int {
	text, _ := c.New.annotation(wellknown.UpgradeConcurrencyAnnotation)
	n, err := strconv.Atoi(text)
	if err != nil {
		return 1
	}
	return max(1, n)
}

// unplannableError returns why the topology controller cannot plan the upgrade, or nil.
func (c *Change) unplannableError() error {
	if c.plannable && errors.Is(c.planErr, plan.ErrUnplannable) {
		return c.planErr
	}
	return nil
}

// whyStepsUnknown says which missing input the upgrade steps depend on, or returns "".
func (c *Change) whyStepsUnknown() string {
	switch {
	case !c.plannable || !errors.Is(c.planErr, plan.ErrUndecided):
		return ""
	case c.class == nil:
		return c.unknownClassMessage()
	}
	return "the upgrade plan extension of ClusterClass " + c.New.class.String() + " decides the steps of the upgrade; " + c.describeIntermediateMinors()
}

// unknownClassMessage describes an upgrade over several minors whose class is unknown.
func (c *Change) unknownClassMessage() string {
	return "the upgrade is refused unless ClusterClass " + c.New.class.String() + " lists the versions in between; if it lists them, " + c.describeIntermediateMinors()
}

func (c *Change) describeIntermediateMinors() string {
	current, _ := c.currentControlPlaneVersion()
	to := c.To()
	first := current.Minor() + 1
	last := to.Minor() - 1
	if first == last {
		return fmt.Sprintf("the control plane would be upgraded to %s and then to %s", version.MinorOf(to.Major(), first), to)
	}
	return fmt.Sprintf("the control plane would be upgraded through every minor version from %s to %s, and then to %s", version.MinorOf(to.Major(), first), version.MinorOf(to.Major(), last), to)
}

// manualReplacement says why a pool's machines must be replaced by hand (paused or OnDelete), and where
// that is set. The reason is empty if a controller replaces them. The entry takes precedence over the
// class, and the class over the existing object.
func (c *Change) manualReplacement(p *Pool) (at model.Value, reason string) {
	if p.New == nil || poolspec.SizeIn(p.New.Value).ScaledToZero() {
		return model.Value{}, ""
	}
	if v := poolspec.PauseAnnotation(p.New.Value); v.Present() {
		return v, "paused"
	}
	sources := []model.Value{p.New.Value}
	if c.class != nil {
		sources = append(sources, c.class.workerClasses[entryKey{p.Lane, p.New.class}])
	}
	if p.worker != nil {
		if poolspec.OwnPause(p.worker.Object).Active() {
			return model.Value{}, "paused"
		}
		sources = append(sources, p.worker.Get("spec"))
	}
	if strategy := poolspec.StrategyOf("MachineDeployment", sources...); strategy.OnDelete() {
		return strategy.Type.At, "set to the strategy " + poolspec.OnDelete
	}
	return model.Value{}, ""
}

func (c *Change) needsManualReplacement(p *Pool) bool {
	_, reason := c.manualReplacement(p)
	return reason != ""
}

package topology

import (
	"errors"
	"fmt"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/topology/plan"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/version"
)

// unplannableError returns why the topology controller cannot plan the upgrade, or nil.
func (c *Change) unplannableError() error {
	if c.plannerRan && errors.Is(c.planErr, plan.ErrUnplannable) {
		return c.planErr
	}
	return nil
}

// whyStepsUnknown says which missing input the upgrade steps depend on, or returns "".
func (c *Change) whyStepsUnknown() string {
	switch {
	case !c.plannerRan || !errors.Is(c.planErr, plan.ErrUndecided):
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

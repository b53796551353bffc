package topology

import (
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/version"
)

var pinBelowRunning = Rule{Meta: model.Meta{
	ID: belowRunningID, Severity: model.Error, Assumes: model.AssumesState, RefusedBy: model.RefusedByTopology,
	Title: "A pool is pinned to an older version than it runs",
	Why: aboutPins +
		"Cluster API refuses a pin that would downgrade the pool. " +
		"This rule can only be checked if the base (the state before the change) includes the pool's MachineDeployment or MachinePool, as it does with --base live.",
	Fix:    "Set the pin to the version that the pool runs, or to a newer version that the control plane has already reached.",
	Source: "Cluster API proposal 20260706 (worker version pinning), Behavior",
	Fails:  updateExample(cluster("v1.32.0", "md-0@v1.31.0"), cluster("v1.32.0", "md-0"), workerYAML("md-0", "v1.32.0")),
	Passes: updateExample(cluster("v1.32.0", "md-0@v1.32.0"), cluster("v1.32.0", "md-0"), workerYAML("md-0", "v1.32.0")),
}, Check: func(c *Change, out *model.Sink) {
	c.noteMissingWorkersIfNeeded(out, func(p *Pool) bool { return p.isFirstPin() || p.isPinChanged() })
	for _, p := range c.Pools {
		if !p.isPinned() || !p.existsBeforeAndAfter() {
			continue
		}
		if running, assumed := c.runningVersion(p); !assumed && version.Older(p.pin, running, version.BuildTags) {
			f := c.pinFinding(p, "%s is pinned to %s but already runs %s, and a pin must not downgrade a pool", p, p.pin, running)
			out.Report(withAdvice(f, "pin the pool to %s", running))
		}
	}
}}

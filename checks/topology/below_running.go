package topology

import (
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/version"
)

var pinBelowRunning = Rule{Meta: model.Meta{
	ID: belowRunningID, Severity: model.Error,
	Title:  "A pin is below the running version",
	Why:    "A pin must not downgrade a pool. This check needs the MachineDeployment or MachinePool in the base.",
	Fix:    "Pin the running version, or a newer one that the control plane has.",
	Source: "Cluster API proposal 20260706 (worker version pinning), Behavior",
	Fails:  updateExample(cluster("v1.32.0", "md-0@v1.31.0"), cluster("v1.32.0", "md-0"), workerYAML("md-0", "v1.32.0")),
	Passes: updateExample(cluster("v1.32.0", "md-0@v1.32.0"), cluster("v1.32.0", "md-0"), workerYAML("md-0", "v1.32.0")),
}, Check: func(c *Change, out *model.Sink) {
	c.noteMissingWorkersIfNeeded(out, func(p *Pool) bool { return p.isFirstPin() || p.isPinChanged() })
	for _, p := range c.Pools {
		if !p.isPinned() || !p.existsOnBothSides() {
			continue
		}
		if running, assumed := c.runningVersion(p); !assumed && version.Older(p.pin, running, version.BuildTags) {
			f := c.pinFinding(p, "the pin %s of %s is below %s, which it runs", p.pin, p, running)
			out.Report(withAdvice(f, "pin %s", running))
		}
	}
}}

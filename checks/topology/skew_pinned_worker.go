package topology

import (
	"fmt"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/topology/plan"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/version"
)

var skewPinnedWorker = Rule{Meta: model.Meta{
	ID: "topology/skew-pinned-worker", Severity: model.Error, Assumes: model.AssumesState, RefusedBy: model.RefusedByTopology, ChecksSkew: true,
	Title: "An upgrade of the Cluster leaves a pinned pool too far behind",
	Why: aboutPins +
		"An upgrade of the Cluster skips pinned pools, and a kubelet may be at most three minor versions older than the API server. " +
		"Cluster API therefore refuses a new spec.topology.version that is more than three minor versions above a pool's old pin, new pin or running version. " +
		"Raising the pin in the same change does not help, because the control plane does not wait for the pool.",
	Fix:    "Raise the pin first, and wait until the pool runs that version. Then raise spec.topology.version.",
	Source: "Cluster API proposal 20260706 (worker version pinning), Behavior",
	Fails:  updateExample(cluster("v1.35.0", "md-0@v1.31.0"), cluster("v1.34.0", "md-0@v1.31.0")),
	Passes: updateExample(cluster("v1.34.1", "md-0@v1.31.0"), cluster("v1.34.0", "md-0@v1.31.0")),
	CEL: celForEachPinnedPool(celLeftBehind,
		"'it is still at ' + (p.old == '' ? variables.from : p.old) + ', more than 3 minors behind ' + variables.to + ': raise the pin first, wait for the pool, then raise the topology version'"),
}, Check: eachPool(checkSkewPinnedWorker)}

func checkSkewPinnedWorker(c *Change, p *Pool, out *model.Sink) {
	isRemoved := p.New == nil
	if !c.changesVersion() || isRemoved || p.isNeverPinned() {
		return
	}
	running, assumed := c.runningVersion(p)
	lowest := version.Lowest(p.pin, p.oldPin, running)
	if livePool := p.worker; livePool != nil { // a MachinePool's kubelets may be older still
		lowest = version.Lowest(lowest, livePool.oldestVersion())
	}
	if version.SameMajor(c.To(), lowest) && version.Skew(c.To(), lowest) > version.MaxSkew {
		f := c.leftBehindFinding(p, lowest)
		// Without the pool's object, its running version is only taken from the old manifest.
		dependsOnRunningVersion := version.SameText(lowest, running) && !p.wasPinned()
		out.Report(markIfVersionAssumed(f, assumed && dependsOnRunningVersion))
	}
}

func (c *Change) leftBehindFinding(p *Pool, lowest version.Version) model.Finding {
	state := fmt.Sprintf("would stay at %s", lowest)
	if !version.SameText(lowest, p.pin) {
		// The pool is on its way to another version, but the control plane does not wait for it.
		state = fmt.Sprintf("would still be at %s when the upgrade begins", lowest)
	}

	f := c.pinFinding(p, "%s %s, %d minor versions behind the Cluster's new version %s, but at most %d are allowed", p, state, version.Skew(c.To(), lowest), c.To(), version.MaxSkew)
	at, ok := plan.FirstViolation(c.planInputOrZero(), lowest)
	if ok && !version.SameNormalForm(at, c.To()) {
		f.Message += fmt.Sprintf(". The control plane would exceed that limit as soon as it reaches %s", at)
	}
	return withAdvice(f, "raise the pool's pinned version to at least %s first, and raise spec.topology.version in a later change", oldestAllowedMinor(c.To()))
}

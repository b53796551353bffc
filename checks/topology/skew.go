package topology

import (
	"fmt"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/version"
)

var pinSkew = Rule{Meta: model.Meta{
	ID: "pin/skew", Severity: model.Error, Assumes: model.AssumesState, RefusedBy: model.RefusedByTopology, ChecksSkew: true,
	Title: "A pinned pool violates the Kubernetes version skew policy",
	Why: aboutPins +
		"A kubelet may be at most three minor versions older than the API server. It must have the same major version, and must never be newer. " +
		"Cluster API refuses a change that would break these limits at any moment, including in the middle of an upgrade. " +
		"The rule therefore checks the pool's running version, its old pin and its new pin against the versions that the control plane has during the change.",
	Fix:    "Pin the pool to a version that is at most three minor versions behind the control plane. Before a large upgrade, raise the pin first, and then spec.topology.version.",
	Source: "Cluster API proposal 20260706 (worker version pinning), Behavior",
	Fails:  updateExample(cluster("v1.32.0", "md-0@v1.28.0"), cluster("v1.32.0", "md-0@v1.32.0")),
	Passes: updateExample(cluster("v1.32.0", "md-0@v1.32.0"), cluster("v1.32.0", "md-0@v1.32.0")),
	CEL: celForEachPinnedPool(celSkewed()+" && !"+celLeftBehind, // the rule as an admission policy: condition and message
		"'the pin ' + (p.old == '' || p.old == p.pin ? '' : p.old + ' -> ') + p.pin + ' and the topology version ' + variables.change + ' must have the same major version and stay at most 3 minors apart'"),
}, Check: func(c *Change, out *model.Sink) {
	if c.Kind == Update && c.hasPins() {
		c.noteMissingControlPlane(out)
		c.noteMissingWorkersIfNeeded(out, func(p *Pool) bool { return p.existsBeforeAndAfter() && p.isPinned() })
	}
	for _, p := range c.Pools {
		if !p.isPinned() {
			continue
		}
		if worst := c.widestSkew(p); worst.minorsBeyondPolicy() > 0 {
			out.Report(c.skewFinding(p, worst))
		}
	}
}}

// versionPair is a control plane version and a worker version that coexist during the change.
type versionPair struct {
	controlPlane, worker version.Version
	workerSource         string // such as "its pinned version", for messages
}

// minorsBeyondPolicy returns 0 for a supported skew, and a very large number for different majors.
func (p versionPair) minorsBeyondPolicy() int {
	if !version.SameMajor(p.controlPlane, p.worker) {
		return 1 << 20
	}
	skew := version.Skew(p.controlPlane, p.worker)
	return max(0, -skew, skew-version.MaxSkew)
}

func (p versionPair) workerIsNewer() bool {
	return version.SameMajor(p.controlPlane, p.worker) && version.Skew(p.controlPlane, p.worker) < 0
}

// widestSkew returns the pair that is furthest outside the skew policy, for a pinned pool.
func (c *Change) widestSkew(p *Pool) (worst versionPair) {
	_, above := c.exceededControlPlaneVersion(p)
	for _, candidate := range c.coexistingVersions(p) {
		// pin/above-control-plane already reports a pin that is too new.
		if above && candidate.workerIsNewer() {
			continue
		}
		if candidate.minorsBeyondPolicy() > worst.minorsBeyondPolicy() {
			worst = candidate
		}
	}
	return worst
}

// coexistingVersions lists the pairs that can meet while the topology goes from c.From to c.To and the
// pin changes. A running version that is only assumed is skipped, because it is just the old pin.
func (c *Change) coexistingVersions(p *Pool) []versionPair {
	var out []versionPair
	running, assumed := c.runningVersion(p)
	for _, controlPlaneVersion := range c.controlPlaneVersions() {
		if !running.IsZero() && !assumed {
			out = append(out, versionPair{controlPlaneVersion, running, "its running version"}, versionPair{controlPlaneVersion, p.worker.oldestVersion(), "its oldest kubelet"})
		}
		if !version.Older(controlPlaneVersion, c.From(), version.BuildTags) {
			out = append(out, versionPair{controlPlaneVersion, p.pin, "its pinned version"})
		}
	}
	if p.wasPinned() && !c.To().IsZero() {
		out = append(out, versionPair{c.To(), p.oldPin, "its previous pinned version"})
	}
	return out
}

func (c *Change) skewFinding(p *Pool, worst versionPair) model.Finding {
	versions := fmt.Sprintf("the control plane would be at %s, and the pool at %s (%s)", worst.controlPlane, worst.worker, worst.workerSource)
	switch {
	case !version.SameMajor(worst.controlPlane, worst.worker):
		return withAdvice(c.pinFinding(p, "%s would have a different major version than the control plane: %s", p, versions), "keep the pool and the control plane on the same major version")
	case worst.workerIsNewer():
		return withAdvice(c.pinFinding(p, "%s would be newer than the control plane: %s", p, versions), "keep spec.topology.version at or above the version of every pool")
	}
	f := c.pinFinding(p, "%s would be %d minor versions behind, but at most %d are allowed: %s", p, version.Skew(worst.controlPlane, worst.worker), version.MaxSkew, versions)
	if running, _ := c.runningVersion(p); !running.IsZero() && version.Skew(worst.controlPlane, running) <= version.MaxSkew {
		return withAdvice(f, "pin the pool to %s", running) // Any older version would be refused as a downgrade.
	}
	return withAdvice(f, "pin the pool to at least %s", oldestAllowedMinor(worst.controlPlane))
}

func oldestAllowedMinor(controlPlaneVersion version.Version) string {
	return version.MinorOf(controlPlaneVersion.Major(), max(0, controlPlaneVersion.Minor()-version.MaxSkew))
}

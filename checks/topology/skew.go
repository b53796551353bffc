package topology

import (
	"fmt"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/version"
)

var pinSkew = Rule{Meta: model.Meta{
	ID: "pin/skew", Severity: model.Error,
	Title: "A pin is too far from the control plane",
	Why: "A kubelet may be at most three minors older than the API server, of the same major and never newer, at any point in the change. The rule compares the running version with each version " +
		"of the control plane, the old pin with the new topology version, and the new pin with the current and all later control plane versions.",
	Fix:    "Raise the pin in steps before the topology version, or use a pin within three minors.",
	Source: "Cluster API proposal 20260706 (worker version pinning), Behavior",
	Fails:  update(cluster("v1.32.0", "md-0@v1.28.0"), cluster("v1.32.0", "md-0@v1.32.0")),
	Passes: update(cluster("v1.32.0", "md-0@v1.32.0"), cluster("v1.32.0", "md-0@v1.32.0")),
	CEL: eachPinned(celSkewed+" && !"+celLeftBehind,
		"'the pin ' + (p.old == '' || p.old == p.pin ? '' : p.old + ' -> ') + p.pin + ' and the topology version ' + variables.change + ' must have the same major version and stay at most 3 minors apart'"),
}, Check: func(c *Change, out *model.Sink) {
	if c.Kind == Update && c.pinned() {
		c.skipControlPlane(out)
		c.skipRunningOf(out, func(p *Pool) bool { return p.kept() && p.pinned() })
	}
	for _, p := range c.Pools {
		if !p.pinned() {
			continue
		}
		if worst := c.widestSkew(p); worst.excess() > 0 {
			out.Report(c.tooFar(p, worst))
		}
	}
}}

// pair is a version of the control plane and one of the pool that coexist.
type pair struct {
	plane, worker version.Version
	what          string // the worker's version in words
}

// excess is how far the pair is outside of the policy: 0 inside; the number of
// minors beyond it otherwise, and the most for different majors.
func (p pair) excess() int {
	if !version.SameMajor(p.plane, p.worker) {
		return 1 << 20
	}
	skew := version.Skew(p.plane, p.worker)
	return max(0, -skew, skew-version.MaxSkew)
}

// newer reports whether the pool is ahead of the control plane.
func (p pair) newer() bool {
	return version.SameMajor(p.plane, p.worker) && version.Skew(p.plane, p.worker) < 0
}

// widestSkew is the worst of the pairs that can coexist.
func (c *Change) widestSkew(p *Pool) (worst pair) {
	_, above := c.exceededCeiling(p)
	for _, candidate := range c.pairs(p) {
		// What is above the ceiling is told by that rule, so "newer" is left out then.
		if above && candidate.newer() {
			continue
		}
		if candidate.excess() > worst.excess() {
			worst = candidate
		}
	}
	return worst
}

// pairs lists what coexists during the change of a pinned pool: the persisted and the new values,
// so that no transition passes through a skew-violating state.
// A running version that was not
// observed is the pin so far, which is there anyway.
func (c *Change) pairs(p *Pool) []pair {
	var out []pair
	running, assumed := c.running(p)
	for _, plane := range c.controlPlaneVersions() {
		if !running.IsZero() && !assumed {
			out = append(out, pair{plane, running, "the running version"}, pair{plane, p.worker.oldest(), "the lowest version that a kubelet reports"})
		}
		if !version.Older(plane, c.From(), version.BuildTags) {
			out = append(out, pair{plane, p.pin, "the pin"})
		}
	}
	if p.wasPinned() && !c.To().IsZero() {
		out = append(out, pair{c.To(), p.oldPin, "the previous pin"})
	}
	return out
}

func (c *Change) tooFar(p *Pool, worst pair) model.Finding {
	at := fmt.Sprintf("with the control plane at %s and the pool at %s, %s", worst.plane, worst.worker, worst.what)
	switch {
	case !version.SameMajor(worst.plane, worst.worker):
		return fix(c.findPin(p, "%s would have a different major version than the control plane, %s", p, at), "keep both on the same major version")
	case worst.newer():
		return fix(c.findPin(p, "%s would be newer than the control plane, %s", p, at), "keep the control plane at or above its pools")
	}
	f := c.findPin(p, "%s would be %d minors behind, %s; at most %d are allowed", p, version.Skew(worst.plane, worst.worker), at, version.MaxSkew)
	return fix(f, "use a version of at least %s", lowestAllowed(worst.plane))
}

// lowestAllowed is the oldest minor that a control plane tolerates.
func lowestAllowed(plane version.Version) string {
	return version.MinorOf(plane.Major(), max(0, plane.Minor()-version.MaxSkew))
}

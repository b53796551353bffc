package topology

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/version"
)

var pinAboveControlPlane = Rule{Meta: model.Meta{
	ID: "pin/above-control-plane", Severity: model.Error, Assumes: model.AssumesState, RefusedBy: model.RefusedByTopology, ChecksSkew: true,
	Title: "A pool is pinned to a newer version than its control plane",
	Why: aboutPins +
		"A kubelet must never be newer than the API server, so Cluster API refuses a pin that is newer than the control plane, even by a patch version. " +
		"You cannot raise the pin and spec.topology.version to the same new version in one change, because the pool would start its upgrade before the control plane has finished. " +
		"The rule therefore compares the pin with the old and the new spec.topology.version, and with the desired and running versions of the control plane.",
	Fix: "First pin any other pools that must keep their version. Then raise spec.topology.version. " +
		"Once the control plane runs the new version, raise the pin of this pool.",
	Source: "Cluster API proposal 20260706 (worker version pinning), Behavior",
	Fails:  updateExample(cluster("v1.32.0", "md-0@v1.33.0"), cluster("v1.32.0", "md-0@v1.32.0")),
	Passes: updateExample(cluster("v1.32.4", "md-0@v1.32.0"), cluster("v1.32.0", "md-0@v1.32.0")),
	CEL: celForEachPinnedPool("p.above",
		"'the pin ' + p.pin + ' is above the control plane, which goes through ' + variables.ceilings.join(', ') + ': pin the pools that must not roll, raise the topology version, and raise this pin once the control plane runs it'"),
}, Check: func(c *Change, out *model.Sink) {
	if c.Kind == Update && c.hasPins() {
		c.noteMissingControlPlane(out)
	}
	for _, p := range c.Pools {
		if !p.isPinned() {
			continue
		}
		if limit, ok := c.exceededControlPlaneVersion(p); ok {
			out.Report(c.aboveControlPlaneFinding(p, limit))
		}
	}
}}

// exceededControlPlaneVersion returns the lowest control plane version that a pool's pin is above.
func (c *Change) exceededControlPlaneVersion(p *Pool) (limit version.Version, ok bool) {
	for _, v := range c.workerVersionLimits() {
		if version.Newer(p.pin, v, c.pinComparisonMode()) {
			limit = version.Lowest(limit, v)
			ok = true
		}
	}
	return limit, ok
}

func (c *Change) aboveControlPlaneFinding(p *Pool, limit version.Version) model.Finding {
	f := c.pinFinding(p, "%s is pinned to %s, but a pool must not be newer than its control plane, which may run %s when you apply this change", p, p.pin, limit)
	if version.SameRelease(limit, p.pin) || version.Compare(limit, p.pin, version.CoreOnly) == version.Equal {
		f.Message += " (the two versions differ only in their pre-release or build suffix)"
	}

	if c.exceedsOnlyOldManifest(p.pin) {
		f = markAssumed(f)
	}

	unpinnedPools := c.poolNames(func(other *Pool) bool { return other.existsBeforeAndAfter() && !other.isPinned() })
	if len(unpinnedPools) > 0 && version.Newer(p.pin, c.To(), version.BuildTags) {
		return withAdvice(f, "raise spec.topology.version to at least %s first, and set this pin only after the control plane runs that version. To keep %s from being upgraded too, pin each to its current version beforehand", p.pin, abbreviateNames(unpinnedPools))
	}
	return withAdvice(f, "raise spec.topology.version to at least %s first, and set this pin only after the control plane runs that version", p.pin)
}

// exceedsOnlyOldManifest reports whether the only evidence against a pin is the topology version in a
// manifest from before the change. The real control plane may have been upgraded since.
func (c *Change) exceedsOnlyOldManifest(pin version.Version) bool {
	newTopologyVersion := c.To()
	certain := []version.Version{newTopologyVersion, c.controlPlane.desiredVersion, c.controlPlane.lowestRunning}
	pinIsAbove := func(v version.Version) bool { return !v.IsZero() && version.Newer(pin, v, c.pinComparisonMode()) }
	return c.baseIsManifest && !slices.ContainsFunc(certain, pinIsAbove)
}

package topology

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/topology/plan"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/version"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wellknown"
)

// disablePinsIfUnsupported handles a manifest that pins a pool's version, a proposed feature, for an
// installation of Cluster API that does not have it. The pool would be upgraded like any other, so the
// check switches to the profile Released, whose rules ignore pins. There are thus three ways to that
// profile, which effectOfPin tells apart: the CRD, the controller's release, and --profile released.
func (c *Change) disablePinsIfUnsupported() {
	if c.oldestCAPIRelease.IgnoresPins() || c.crdLacksPins() {
		c.Profile = Released
	}
}

// crdLacksPins reports whether the CRD has no pin field at all, or lacks it for a pool that sets one.
func (c *Change) crdLacksPins() bool {
	lacks := func(kind plan.Lane) bool { return c.pinFieldInCRD(kind) == fieldAbsent }
	if lacks(MachineDeployment) && lacks(MachinePool) {
		return true
	}
	return slices.ContainsFunc(c.New.entries, func(e *Entry) bool { return e.pin.isSet() && lacks(e.kind) })
}

// pinEffect is what Cluster API does with a pin in a manifest.
type pinEffect int

const (
	// pinHonored is assumed unless there is evidence against it.
	pinHonored pinEffect = iota
	// pinDropped means that the API has no such field.
	pinDropped
	// pinIgnored means that the API stores the pin, and the controller does not read it.
	pinIgnored
)

// effectOfPin returns what happens to a pool's pin and, unless it is honored, the reason.
func (c *Change) effectOfPin(p *Pool) (effect pinEffect, reason string) {
	setsPin := p.New != nil && p.New.pin.isSet()
	if c.Profile != Released || !setsPin {
		return pinHonored, ""
	}
	support := c.pinFieldInCRD(p.Lane)
	switch {
	case support == fieldAbsent:
		return pinDropped, "the Cluster CRD (" + c.New.APIVersion + ") has no field for a pool's pinned version"
	case support == supportUnknown && c.oldestCAPIRelease.LacksPinField():
		return pinDropped, c.oldestCAPIRelease.String() + " has no field for a pool's pinned version"
	case c.oldestCAPIRelease.IgnoresPins():
		return pinIgnored, c.oldestCAPIRelease.String() + " ignores the pinned versions of pools"
	case c.crdLacksPins():
		return pinIgnored, "the Cluster CRD lacks the version field for other pools, so all pinned versions are assumed to be ignored"
	}

	// Neither the CRD nor the release rules pins out, so the user has chosen the profile. A known release
	// has the field, or it would have matched above.
	releaseKnown := !c.oldestCAPIRelease.Version.IsZero()
	if support == fieldPresent || releaseKnown {
		return pinIgnored, "--profile released assumes that Cluster API ignores the pinned versions of pools"
	}
	return pinDropped, "--profile released assumes that Cluster API has no field for a pool's pinned version"
}

// pinAlternativeAdvice says how to get the effect of a pin with annotations.
func (c *Change) pinAlternativeAdvice(p *Pool) string {
	pin := p.New.pin.Version
	if pin.IsZero() || !version.Newer(pin, c.To(), version.BuildTags) {
		return "remove version from the pool's entry in the Cluster; to keep the pool on its version during an upgrade, annotate the entry with " + wellknown.DeferUpgradeAnnotation
	}
	others := c.poolNames(func(other *Pool) bool {
		return other.existsBeforeAndAfter() && !version.Newer(other.New.pin.Version, c.To(), version.BuildTags)
	})
	if len(others) == 0 {
		return "remove version from the pool's entry in the Cluster, and set spec.topology.version to " + pin.String()
	}
	return "remove version from the pool's entry in the Cluster; to upgrade this pool first, annotate " + abbreviateNames(others) + " with " + wellknown.DeferUpgradeAnnotation + " and set spec.topology.version to " + pin.String()
}

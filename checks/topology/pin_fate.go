package topology

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/topology/plan"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/version"
)

// followEvidence switches to the profile without pins if the release of the controller or
// the CRD shows that none holds. The plan then upgrades pinned pools like any other.
func (c *Change) followEvidence() {
	if c.release.HoldsNoPin() || c.crdLacksPins() {
		c.Profile = Released
	}
}

// crdLacksPins reports whether the CRD drops a pin that is written, or has the field nowhere.
func (c *Change) crdLacksPins() bool {
	lacks := func(lane plan.Lane) bool { return c.servesPin(lane) == servedNo }
	if lacks(MachineDeployment) && lacks(MachinePool) {
		return true
	}
	return slices.ContainsFunc(c.New.entries, func(e *Entry) bool { return e.pin.set() && lacks(e.lane) })
}

// pinFate is what becomes of a pin that is written.
type pinFate int

const (
	// pinHolds is assumed unless something speaks against it.
	pinHolds pinFate = iota
	// pinDropped means that the API has no such field.
	pinDropped
	// pinIgnored means that the API stores the pin, and the controller does not read it.
	pinIgnored
)

// fateOf tells what becomes of the pin of a pool. The clause says who does that.
func (c *Change) fateOf(p *Pool) (fate pinFate, clause string) {
	served := c.servesPin(p.Lane)
	switch {
	case c.Profile != Released, p.New == nil, !p.New.pin.set():
		return pinHolds, ""
	case served == servedNo:
		return pinDropped, "the CRD of " + c.New.APIVersion + " has no field for pins"
	case served == servedUnknown && c.release.LacksPinField():
		return pinDropped, c.release.String() + " has no field for pins"
	case c.release.HoldsNoPin():
		return pinIgnored, c.release.String() + " does not act on pins"
	case c.crdLacksPins():
		return pinIgnored, "the CRD lacks the field for other pools, so no pin is taken to hold"
	case served == servedYes, !c.release.Version.IsZero():
		return pinIgnored, "the profile released says that Cluster API does not act on pins"
	}
	return pinDropped, "the profile released says that Cluster API has no pins"
}

// insteadOfPin says how annotations achieve what a pin was meant to.
func (c *Change) insteadOfPin(p *Pool) string {
	pin := p.New.pin.Version
	if pin.IsZero() || !version.Newer(pin, c.To(), version.BuildTags) {
		return "remove the pin; to hold the pool during an upgrade, annotate its entry with " + deferAnnotation
	}
	others := c.named(func(other *Pool) bool {
		return other.kept() && !version.Newer(other.New.pin.Version, c.To(), version.BuildTags)
	})
	if len(others) == 0 {
		return "remove the pin, and set topology.version to " + pin.String()
	}
	return "remove the pin; to upgrade this pool first, annotate " + names(others) + " with " + deferAnnotation + " and set topology.version to " + pin.String()
}

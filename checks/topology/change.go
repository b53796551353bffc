package topology

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/topology/plan"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/install"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/version"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// Kind tells what a change does to its Cluster.
type Kind string

// The kinds of change.
const (
	Create    Kind = "create"
	Update    Kind = "update"
	Unchanged Kind = "unchanged"
)

// Change is one Cluster as it is and as it shall be, with what is observed of
// it. It is immutable once made.
type Change struct {
	Settings
	Kind Kind
	// New is never nil. Old is nil when there is no topology to compare with: on
	// create, and when a Cluster only now becomes managed.
	New, Old *Cluster
	// Pools are the entries of both sides: MachineDeployments, then MachinePools,
	// in the order of the new lists, the removed ones of each last.
	Pools []*Pool

	// adopted is true when a Cluster without topology gets one, dropped when it
	// loses it.
	adopted, dropped bool
	// bystander is true for a Cluster that the input does not change itself: only
	// its class does.
	bystander bool
	// git is true when the base is a manifest that no API server has seen.
	git, live bool
	// baseUnknown is true when the Cluster looks new only because there is no base.
	baseUnknown bool

	controlPlane ControlPlane
	class        *Class // of the new side, nil when not known
	oldClass     *Class // the class as the base has it
	classChanges bool   // the input holds the class as well
	crd          *model.Object
	inPlace      bool // an extension that updates Machines in place is registered
	inventory    *inventory
	// release is the oldest Cluster API that may see the change.
	release install.Release
	// newestRelease differs from release if the change upgrades Cluster API.
	newestRelease install.Release

	// first is a change that is the same but for names, and twins are its manifests with
	// those of this one; nil for a change that is judged itself.
	first *Change
	twins model.Twins

	stability stability
	refused   []refusal
	plan      plan.Plan
	// planErr wraps plan.ErrUnplannable; plannable is false when the versions do
	// not allow to ask.
	planErr   error
	plannable bool
}

// From is the persisted topology version, zero without one.
func (c *Change) From() version.Version {
	if c.Old == nil {
		return version.Version{}
	}
	return c.Old.version.Version
}

// To is the wanted topology version, zero when it is none.
func (c *Change) To() version.Version { return c.New.version.Version }

// bumps reports whether the topology version changes between two that can be
// read; what Cluster API compares is the printed form.
func (c *Change) bumps() bool {
	if c.From().IsZero() || c.To().IsZero() {
		return false
	}
	return !version.SamePrinted(c.From(), c.To())
}

// creates reports whether nothing is persisted to compare with.
func (c *Change) creates() bool { return c.Old == nil }

// pins reports whether either side has a pin that counts.
func (c *Change) pins() bool {
	return slices.ContainsFunc(c.Pools, func(p *Pool) bool { return !p.clusterManaged() })
}

// pinned reports whether the new side has a pin that counts.
func (c *Change) pinned() bool {
	return slices.ContainsFunc(c.Pools, (*Pool).pinned)
}

// named are the pools of which something holds, as findings name them.
func (c *Change) named(which func(*Pool) bool) []string {
	return lists.Map(lists.Filter(c.Pools, which), (*Pool).String)
}

// editsPins reports whether any pin is set, changed or removed on an entry that
// stays or comes.
func (c *Change) editsPins() bool { return slices.ContainsFunc(c.Pools, (*Pool).pinEdited) }

// running is the version that a pool has now, the proposal's currentVersion.
// Where the object was not observed
// it is what the persisted topology asks for, and assumed is true. It is zero
// for pools that do not exist yet.
func (c *Change) running(p *Pool) (v version.Version, assumed bool) {
	switch {
	case p.Old == nil || c.Old == nil:
		return version.Version{}, false
	case p.worker != nil && !p.worker.running.IsZero():
		return p.worker.running, false
	case p.wasPinned():
		return p.oldPin, true
	}
	return c.From(), true
}

// wanted is the version that the persisted topology asks of a pool.
func (c *Change) wanted(p *Pool) version.Version {
	if p.wasPinned() {
		return p.oldPin
	}
	return c.From()
}

// controlPlaneVersions are the versions that the control plane has or will have.
func (c *Change) controlPlaneVersions() []version.Version {
	return slices.DeleteFunc([]version.Version{c.From(), c.To(), c.controlPlane.spec}, version.Version.IsZero)
}

// ceilings are the versions that a worker must not exceed: the topology version on both
// sides and what the control plane asks for and runs.
func (c *Change) ceilings() []version.Version {
	return slices.DeleteFunc(append(c.reported("controlPlane"), c.To(), c.From(), c.controlPlane.spec, c.controlPlane.lowest), version.Version.IsZero)
}

// reported are the versions that the status of the Cluster counts for a part.
func (c *Change) reported(part string) []version.Version {
	if c.Old == nil {
		return nil
	}
	return lists.Map(c.Old.Get("status", part, "versions").Items(), func(v model.Value) version.Version { return observed(v.Get("version")) })
}

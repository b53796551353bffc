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

// Change is one Cluster before and after a change, with the related objects in the base (the old
// state). It is immutable once built.
type Change struct {
	Settings
	Kind Kind
	// New is never nil. Old is nil if there is no old topology: on create, and if a topology is added.
	New, Old *Cluster
	// Pools are the entries of the old and new topology: MachineDeployments, then MachinePools. Each
	// kind is in the new order, with removed entries last.
	Pools []*Pool

	topologyAdded, topologyRemoved bool
	// onlyClassChanges is true if the input has the Cluster's class, but not the Cluster.
	onlyClassChanges bool

	// The base is the state before the change. It can be:
	//
	//	manifests, as in git           baseIsManifest  no status, and the real cluster may differ
	//	read from a cluster            none of these   an object that it lacks does not exist
	//	saved from a cluster to files  none of these   has status, but may lack objects
	//	not given                      baseUnknown     the Cluster only looks new
	baseIsManifest, baseUnknown bool

	controlPlane      ControlPlane
	class             *Class // nil if unknown
	oldClass          *Class // the same class in the base
	classInInput      bool
	crd               *model.Object
	hasInPlaceUpdater bool
	inventory         *inventory
	// oldestCAPIRelease and newestCAPIRelease may reconcile the change. They differ if it upgrades Cluster API.
	oldestCAPIRelease install.Release
	newestCAPIRelease install.Release

	// In a fleet of Clusters that differ only in their names, the rules run for the first one. That is
	// the representative of the others, and has none itself. representativeManifests translates the
	// positions of its findings to the manifests of this change.
	representative          *Change
	representativeManifests model.Twins

	// These are computed once, because several rules read them.
	stability       stability
	versionRefusals []refusal
	plan            plan.Plan
	planErr         error
	plannerRan      bool // false if the versions are too incomplete to compute plan and planErr
}

// From returns the old topology version, or zero.
func (c *Change) From() version.Version {
	if c.Old == nil {
		return version.Version{}
	}
	return c.Old.version.Version
}

// To returns the new topology version, or zero if it is invalid.
func (c *Change) To() version.Version { return c.New.version.Version }

// changesVersion reports whether both topology versions are valid and differ. Like Cluster API, it
// compares their printed form.
func (c *Change) changesVersion() bool {
	if c.From().IsZero() || c.To().IsZero() {
		return false
	}
	return !version.SameNormalForm(c.From(), c.To())
}

// isCreate reports whether there is no old topology to compare with.
func (c *Change) isCreate() bool { return c.Old == nil }

// involvesPins reports whether any pool has a pinned version before or after the change.
func (c *Change) involvesPins() bool {
	return slices.ContainsFunc(c.Pools, func(p *Pool) bool { return !p.isNeverPinned() })
}

// hasPins reports whether any pool is pinned after the change.
func (c *Change) hasPins() bool {
	return slices.ContainsFunc(c.Pools, (*Pool).isPinned)
}

func (c *Change) poolNames(matches func(*Pool) bool) []string {
	return lists.Map(lists.Filter(c.Pools, matches), (*Pool).String)
}

// editsPins reports whether any pin is set, changed or removed. Deleting a pool does not count.
func (c *Change) editsPins() bool { return slices.ContainsFunc(c.Pools, (*Pool).isPinEdited) }

// runningVersion returns a pool's current version, or zero for a new pool. If the base lacks the pool's
// object, it returns the version in the old topology, and assumed is true.
func (c *Change) runningVersion(p *Pool) (v version.Version, assumed bool) {
	switch {
	case p.Old == nil || c.Old == nil:
		return version.Version{}, false
	case p.worker != nil && !p.worker.version.IsZero():
		return p.worker.version, false
	case p.wasPinned():
		return p.oldPin, true
	}
	return c.From(), true
}

func (c *Change) oldDesiredVersion(p *Pool) version.Version {
	if p.wasPinned() {
		return p.oldPin
	}
	return c.From()
}

// controlPlaneVersions are the versions that the control plane has or will have.
func (c *Change) controlPlaneVersions() []version.Version {
	return slices.DeleteFunc([]version.Version{c.From(), c.To(), c.controlPlane.desiredVersion}, version.Version.IsZero)
}

// workerVersionLimits are the versions that a worker must not exceed: both topology versions, and the control
// plane's desired and running versions.
func (c *Change) workerVersionLimits() []version.Version {
	return slices.DeleteFunc(append(c.statusVersions("controlPlane"), c.To(), c.From(), c.controlPlane.desiredVersion, c.controlPlane.lowestRunning), version.Version.IsZero)
}

// statusVersions returns the versions in the old Cluster's status for "controlPlane" or "workers".
func (c *Change) statusVersions(part string) []version.Version {
	if c.Old == nil {
		return nil
	}
	return lists.Map(c.Old.Get("status", part, "versions").Items(), func(v model.Value) version.Version { return parseVersion(v.Get("version")) })
}

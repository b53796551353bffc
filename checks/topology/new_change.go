package topology

import (
	"cmp"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wellknown"
)

// newChange builds the Change of one Cluster. o comes from builder.New, the manifests that the user is
// about to apply. old comes from builder.Base, the state before that, and is nil for a new Cluster.
// The result is nil if neither has a topology, or if duplicate YAML keys make the Cluster ambiguous.
func (builder *changeBuilder) newChange(o, old *model.Object) *Change {
	if len(o.Duplicates) > 0 || (old != nil && len(old.Duplicates) > 0) {
		return nil
	}

	c := &Change{
		Settings: builder.Settings, Kind: Create, New: newCluster(o),
		baseUnknown: builder.BaseUnknown, inventory: builder.inventory,
		oldestCAPIRelease: builder.oldestRelease, newestCAPIRelease: builder.newestRelease,
	}
	if old != nil {
		c.setOldCluster(c.New.parseOldCluster(old))
	}
	if c.Old == nil && !c.New.hasTopology() {
		return nil
	}

	// The order matters. The CRD decides whether a pool can pin its own version, and the pins decide which
	// versions the pools should run. Only that shows whether an upgrade is still in progress, during
	// which Cluster API refuses a new version.
	c.findRelatedObjects(builder)
	c.disablePinsIfUnsupported()
	c.Pools = c.matchPools()
	c.stability = c.checkStability()
	c.versionRefusals = c.findVersionRefusals()
	c.makePlan()
	return c
}

// parseOldCluster parses old, the base's version of c. If both are one document, it reuses c's fields.
func (c *Cluster) parseOldCluster(old *model.Object) *Cluster {
	if old.Value != c.Value || old.Namespace != c.Namespace {
		return newCluster(old)
	}
	return &Cluster{Object: old, ref: old.Ref(), topology: c.topology, version: c.version, class: c.class, entries: c.entries}
}

// setOldCluster records the old Cluster and the kind of change. If the old Cluster has no topology,
// c.Old stays nil, so that the topology counts as new.
func (c *Change) setOldCluster(old *Cluster) {
	c.New.inheritControllerAnnotations(old)
	c.Kind = Unchanged
	if !sameTopology(c.New, old) {
		c.Kind = Update
	}
	c.baseIsManifest = old.Rendered() // as opposed to an object from a cluster
	c.topologyAdded = !old.hasTopology() && c.New.hasTopology()
	c.topologyRemoved = old.hasTopology() && !c.New.hasTopology()
	if old.hasTopology() {
		c.Old = old
	}
}

// findRelatedObjects looks up the control plane, the class, the CRD and in-place update extensions.
func (c *Change) findRelatedObjects(builder *changeBuilder) {
	if c.Old != nil {
		c.controlPlane = c.inventory.controlPlane(c.Old)
	}
	inputClass := builder.findClass(builder.New, c.New.class)
	c.oldClass = builder.findClass(builder.Base, c.New.class)
	c.class = cmp.Or(inputClass, c.oldClass) // the class of the input is applied with the change
	c.classInInput = inputClass != nil
	for _, s := range []*model.Snapshot{builder.New, builder.Base} {
		if s == nil {
			continue
		}
		if crd, ok := s.Get(model.CRDKind, "", wellknown.ClusterCRD); ok {
			c.crd = crd
		}
		c.hasInPlaceUpdater = c.hasInPlaceUpdater || updatesInPlace(s)
	}
}

// findClass returns a ClusterClass of s, or nil if it is missing or has duplicate YAML keys.
func (builder *changeBuilder) findClass(s *model.Snapshot, name className) *Class {
	if s == nil {
		return nil
	}
	o, ok := s.Get(model.ClusterClassKind, name.namespace, name.name)
	if !ok || len(o.Duplicates) > 0 {
		return nil
	}
	if builder.classes[o] == nil {
		builder.classes[o] = newClass(o)
	}
	return builder.classes[o]
}

// updatesInPlace reports whether a registered extension can update Machines in place.
func updatesInPlace(s *model.Snapshot) bool {
	return s.Registered("CanUpdateMachine") || s.Registered("CanUpdateMachineSet") || s.Registered("UpdateMachine")
}

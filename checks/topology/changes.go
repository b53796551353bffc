package topology

import (
	"cmp"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/install"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wellknown"
)

// Input is what a check compares.
type Input struct {
	Settings
	// New is the wanted state.
	New *model.Snapshot
	// Base is the old state, or nil if there is none.
	Base *model.Snapshot
	// Live is true if Base was read from a cluster, so that an object it lacks does not exist.
	Live bool
	// BaseUnknown is true if Base is nil because none was given, rather than because nothing exists.
	BaseUnknown bool
}

// Changes pairs every Cluster of the input (the new state) with its old version. It skips Clusters
// without a topology and those with duplicate YAML keys. Clusters that are only in the base come last,
// and only if the input has their ClusterClass; Reported is false for them.
func Changes(in Input) []*Change {
	if in.New == nil {
		in.New = model.NewBuilder().Snapshot()
	}
	builder := &changeBuilder{Input: in, inventory: newInventory(in.Base, in.Live), representatives: map[string]*Change{}, classes: map[*model.Object]*Class{}}
	builder.oldestRelease, builder.newestRelease = install.CoreReleases(in.Base, in.New)
	var out []*Change
	for _, o := range in.New.List(model.ClusterKind, "") {
		if c := builder.changeFor(o, baseCluster(in, o)); c != nil {
			out = append(out, c)
		}
	}
	return append(out, builder.classOnlyChanges()...)
}

// changeBuilder holds what the Changes of one Input share.
type changeBuilder struct {
	Input
	inventory *inventory
	// oldestRelease and newestRelease are those of the Cluster API controllers in the input and the base.
	oldestRelease, newestRelease install.Release
	// classes caches the parsed ClusterClasses.
	classes map[*model.Object]*Class
	// representatives holds the first Change with each fingerprint, so that equal Clusters can reuse it.
	representatives   map[string]*Change
	fingerprintBuffer []byte
}

func baseCluster(in Input, o *model.Object) *model.Object {
	if in.Base == nil {
		return nil
	}
	old, _ := in.Base.Get(model.ClusterKind, o.Namespace, o.Name)
	return old
}

// classOnlyChanges returns a Change for each Cluster that is only in the base and whose class is in the input.
func (builder *changeBuilder) classOnlyChanges() []*Change {
	if builder.Base == nil || len(builder.New.List(classKind, "")) == 0 {
		return nil
	}
	var out []*Change
	for _, o := range builder.Base.List(model.ClusterKind, "") {
		if _, inInput := builder.New.Get(model.ClusterKind, o.Namespace, o.Name); inInput {
			continue
		}
		if c := builder.newChange(o, o); c != nil && c.classInInput {
			c.onlyClassChanges = true
			out = append(out, c)
		}
	}
	return out
}

// Reported reports whether the input has the Cluster itself.
func (c *Change) Reported() bool { return !c.onlyClassChanges }

// newChange builds the Change of one Cluster. old is nil for a new Cluster. It returns nil if there is
// no topology before or after the change, or if duplicate YAML keys make the Cluster ambiguous.
func (builder *changeBuilder) newChange(o, old *model.Object) *Change {
	if len(o.Duplicates) > 0 || (old != nil && len(old.Duplicates) > 0) {
		return nil
	}

	c := &Change{
		Settings: builder.Settings, Kind: Create, New: newCluster(o),
		baseIsLive: builder.Live, baseUnknown: builder.BaseUnknown, inventory: builder.inventory,
		oldestCAPIRelease: builder.oldestRelease, newestCAPIRelease: builder.newestRelease,
	}
	if old != nil {
		c.setOldCluster(c.New.parseOldCluster(old))
	}
	if c.Old == nil && !c.New.hasTopology() {
		return nil
	}

	// The CRD decides whether the pools can have pins, and the pins decide which versions they should run.
	c.findRelatedObjects(builder)
	c.disablePinsIfUnsupported()
	c.matchPools()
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
		if crd, ok := s.Get(crdKind, "", wellknown.ClusterCRD); ok {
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
	o, ok := s.Get(classKind, name.namespace, name.name)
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

// matchPools pairs the old and new entries by name. If a name is repeated, the first entry counts, and
// a rule refuses the others.
func (c *Change) matchPools() {
	pools := map[entryKey]*Pool{}
	for _, e := range c.New.entries {
		if pools[e.key()] == nil {
			pools[e.key()] = c.addPool(e)
			pools[e.key()].New = e
		}
	}

	if c.Old != nil {
		for _, e := range c.Old.entries {
			p := pools[e.key()]
			if p == nil {
				p = c.addPool(e)
				pools[e.key()] = p
			}
			if p.Old == nil {
				p.Old = e
			}
		}
	}

	slices.SortStableFunc(c.Pools, func(a, b *Pool) int { return cmp.Compare(a.Lane, b.Lane) }) // Lane is the pool's kind
	for i, p := range c.Pools {
		p.order = i + 1
		c.addPinsAndWorker(p)
	}
}

func (c *Change) addPool(e *Entry) *Pool {
	p := &Pool{Lane: e.kind, Name: e.name}
	c.Pools = append(c.Pools, p)
	return p
}

// addPinsAndWorker fills in a pool's old and new pinned version, and its object from the base.
// With the profile Released, the rules of released Cluster API apply, which has no pins.
func (c *Change) addPinsAndWorker(p *Pool) {
	if c.Profile != Released {
		if p.Old != nil {
			p.oldPin = p.Old.pin.Version
		}
		if p.New != nil {
			p.pin = p.New.pin.Version
		}
	}
	if p.Old != nil {
		p.worker = c.inventory.workers[poolKey{clusterKey{c.New.Namespace, c.New.Name}, p.Lane, p.Name}]
	}
}

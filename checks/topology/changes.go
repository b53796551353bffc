package topology

import (
	"cmp"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/install"
)

// Input is what a check compares.
type Input struct {
	Settings
	// New is the wanted state.
	New *model.Snapshot
	// Base is the persisted state, nil when there is none.
	Base *model.Snapshot
	// Live is true when Base was read from a cluster: what it lacks is not there.
	Live bool
	// BaseUnknown is true when Base is nil because nobody said what exists, not because nothing does.
	BaseUnknown bool
}

// Changes joins every Cluster of the input with its base. Clusters without a
// topology on either side have nothing to evaluate and are left out, as are those
// with duplicate keys. Clusters that the base alone has come last and only when a
// ClusterClass of the input is theirs; Reported is false for them.
func Changes(in Input) []*Change {
	if in.New == nil {
		in.New = model.NewBuilder().Snapshot()
	}
	m := &matcher{Input: in, inventory: newInventory(in.Base, in.Live), first: map[string]*Change{}, classes: map[*model.Object]*Class{}}
	m.release, m.newestRelease = install.CoreReleases(in.Base, in.New)
	var out []*Change
	for _, o := range in.New.List(clusterKind, "") {
		if c := m.change(o, baseCluster(in, o)); c != nil {
			out = append(out, c)
		}
	}
	return append(out, m.bystanders()...)
}

func baseCluster(in Input, o *model.Object) *model.Object {
	if in.Base == nil {
		return nil
	}
	old, _ := in.Base.Get(clusterKind, o.Namespace, o.Name)
	return old
}

// bystanders are persisted clusters whose class the input changes.
func (m *matcher) bystanders() []*Change {
	if m.Base == nil || len(m.New.List(classKind, "")) == 0 {
		return nil
	}
	var out []*Change
	for _, o := range m.Base.List(clusterKind, "") {
		if _, both := m.New.Get(clusterKind, o.Namespace, o.Name); both {
			continue
		}
		if c := m.newChange(o, o); c != nil && c.classChanges {
			c.bystander = true
			out = append(out, c)
		}
	}
	return out
}

// Reported is false for clusters that the input does not hold.
func (c *Change) Reported() bool { return !c.bystander }

func (m *matcher) newChange(o, old *model.Object) *Change {
	if len(o.Duplicates) > 0 || (old != nil && len(old.Duplicates) > 0) {
		return nil
	}
	c := &Change{Settings: m.Settings, Kind: Create, New: newCluster(o), live: m.Live, inventory: m.inventory, release: m.release, newestRelease: m.newestRelease}
	c.baseUnknown = m.BaseUnknown
	if old != nil && !c.compareWith(c.New.before(old)) {
		return nil
	}
	if old == nil && !c.New.managed() {
		return nil
	}
	c.observe(m)
	c.followEvidence()
	c.join()
	c.stability = c.settle()
	c.refused = c.refusals()
	c.makePlan()
	return c
}

// before reads the persisted side of a Cluster. If both sides are the same parsed document,
// they share its entries.
func (c *Cluster) before(old *model.Object) *Cluster {
	if old.Value != c.Value || old.Namespace != c.Namespace {
		return newCluster(old)
	}
	return &Cluster{Object: old, ref: old.Ref(), topology: c.topology, version: c.version, class: c.class, entries: c.entries}
}

// compareWith sets the persisted side; false when neither side is managed.
func (c *Change) compareWith(old *Cluster) bool {
	c.New.inherit(old)
	c.Kind = Unchanged
	if !sameTopology(c.New, old) {
		c.Kind = Update
	}
	c.git = old.Rendered()
	switch {
	case !old.managed() && !c.New.managed():
		return false
	case !old.managed():
		c.adopted = true
		return true
	case !c.New.managed():
		c.dropped = true
	}
	c.Old = old
	return true
}

// observe collects what else is known.
func (c *Change) observe(m *matcher) {
	if c.Old != nil {
		c.controlPlane = c.inventory.controlPlane(c.Old)
	}
	c.class, c.classChanges = m.findClass(c.New.class, m.New, m.Base)
	c.oldClass, _ = m.findClass(c.New.class, nil, m.Base)
	for _, s := range []*model.Snapshot{m.New, m.Base} {
		if s == nil {
			continue
		}
		if crd, ok := s.Get(crdKind, "", crdName); ok {
			c.crd = crd
		}
		c.inPlace = c.inPlace || updatesInPlace(s)
	}
}

// findClass prefers the class of the input, which is applied with the change.
func (m *matcher) findClass(name className, input, base *model.Snapshot) (class *Class, changes bool) {
	for _, s := range []*model.Snapshot{input, base} {
		if s == nil {
			continue
		}
		if o, ok := s.Get(classKind, name.namespace, name.name); ok && len(o.Duplicates) == 0 {
			if m.classes[o] == nil {
				m.classes[o] = newClass(o)
			}
			return m.classes[o], s == input
		}
	}
	return nil, false
}

// updatesInPlace reports whether a registered extension can update Machines in
// place.
func updatesInPlace(s *model.Snapshot) bool {
	return s.Registered("CanUpdateMachine") || s.Registered("CanUpdateMachineSet") || s.Registered("UpdateMachine")
}

// join matches the entries of both sides by name. Of entries that share a name
// the first one counts; a rule refuses the others.
func (c *Change) join() {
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
	slices.SortStableFunc(c.Pools, func(a, b *Pool) int { return cmp.Compare(a.Lane, b.Lane) })
	for i, p := range c.Pools {
		p.order = i + 1
		c.complete(p)
	}
}

func (c *Change) addPool(e *Entry) *Pool {
	p := &Pool{Lane: e.lane, Name: e.name}
	c.Pools = append(c.Pools, p)
	return p
}

// complete adds the pins that count and the object made of the entry.
func (c *Change) complete(p *Pool) {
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

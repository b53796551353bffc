package topology

import (
	"cmp"
	"slices"
)

// matchPools pairs the worker entries of the old and the new topology by kind and name. If a name is
// repeated, the first entry counts, and a rule refuses the others.
func (c *Change) matchPools() []*Pool {
	var pools []*Pool
	byKey := map[entryKey]*Pool{}
	for _, e := range c.New.entries {
		if byKey[e.key()] == nil {
			byKey[e.key()] = &Pool{Lane: e.kind, Name: e.name, New: e}
			pools = append(pools, byKey[e.key()])
		}
	}
	if c.Old != nil {
		for _, e := range c.Old.entries {
			switch p := byKey[e.key()]; {
			case p == nil: // the change removes the pool
				byKey[e.key()] = &Pool{Lane: e.kind, Name: e.name, Old: e}
				pools = append(pools, byKey[e.key()])
			case p.Old == nil:
				p.Old = e
			}
		}
	}

	// MachineDeployments come before MachinePools.
	slices.SortStableFunc(pools, func(a, b *Pool) int { return cmp.Compare(a.Lane, b.Lane) })
	for i, p := range pools {
		p.order = i + 1
		c.addPinsAndWorker(p)
	}
	return pools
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

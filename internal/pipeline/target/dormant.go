package target

import (
	"maps"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
)

// seed is the topmost definition above a unit, or the unit itself.
func (u *Unit) seed() *Unit {
	for u.Owner != nil && u.Owner.Definition != nil {
		u = u.Owner
	}
	return u
}

// side indexes what one side reads and delivers.
type side struct {
	// readers are the units that read a file which is no unit of its own.
	readers map[string][]*Unit
	layout  map[string]*Unit
	// units counts each ID, and nested those whose definition another one delivers.
	units, nested map[render.ID]int
	// seeds are the definitions that no other one delivers.
	seeds map[definedIn]bool
}

// definedIn tells the definitions of one name apart by the layout unit that holds them.
type definedIn struct {
	render.ID
	file string
}

func index(units []*Unit) side {
	s := side{
		readers: map[string][]*Unit{},
		layout:  map[string]*Unit{},
		units:   make(map[render.ID]int, len(units)),
		nested:  map[render.ID]int{},
		seeds:   map[definedIn]bool{},
	}
	for _, u := range units {
		if s.units[u.ID]++; u.seed() != u {
			s.nested[u.ID]++
		} else if u.Owner != nil {
			s.seeds[definedIn{u.ID, u.Owner.File}] = true
		}
		if u.Definition == nil {
			s.layout[u.File] = u
		}
	}
	return s
}

// findReaders looks up the files that are units only on the other side.
func (s side) findReaders(units []*Unit, other side) {
	if !slices.ContainsFunc(slices.Collect(maps.Keys(other.layout)), func(name string) bool { return s.layout[name] == nil }) {
		return
	}
	for _, u := range units {
		for _, name := range u.Delivers() {
			if other.layout[name] != nil && s.layout[name] == nil && !u.Idle {
				s.readers[name] = append(s.readers[name], u)
			}
		}
	}
}

// findDormant marks the files that stopped being delivered, and those that began to be.
// Without that, a folder that is taken out of `resources` would look like a unit of its
// own with the same objects, and its pruning would go unnoticed.
func (c *Comparison) findDormant() {
	head, base := index(c.Head), index(c.Base)
	head.findReaders(c.Head, base)
	base.findReaders(c.Base, head)
	delivered := func(u *Unit, this, other side) bool {
		return slices.ContainsFunc(other.readers[u.File], func(reader *Unit) bool {
			if standsForRoot(u, reader) {
				return false // its reader is missing only because it does not build
			}
			// A kustomization that is itself added or deleted only changes the layout.
			return reader.Definition != nil || this.units[reader.ID] > 0
		})
	}
	for _, u := range c.Head {
		if u.Definition == nil {
			u.Dormant = delivered(u, head, base)
		} else if u.Owner != nil {
			u.Dormant = u.Owner.Dormant || lostItsParent(u, head, base)
		}
	}
	for _, u := range c.Base {
		if u.Definition == nil {
			u.Dormant = delivered(u, base, head)
		} else if u.Owner != nil {
			u.Dormant = u.Owner.Dormant && head.units[u.ID] == 0
		}
	}
}

// lostItsParent reports whether a definition of the head is one that another unit delivered in
// the base. One that already stood on its own is only a namesake, in the folder of another site.
func lostItsParent(u *Unit, head, base side) bool {
	if u.seed() != u || base.seeds[definedIn{u.ID, u.Owner.File}] {
		return false
	}
	return head.nested[u.ID] < base.nested[u.ID]
}

// findUnpairedDormant marks the definitions in a folder that the change switches on, if the
// head has their names in other targets only. Nothing delivered them, so nothing is removed.
func (c *Comparison) findUnpairedDormant() {
	for _, u := range c.Base {
		if u.Peer == nil && u.Owner != nil && u.Owner.Dormant {
			u.Dormant = true
		}
	}
}

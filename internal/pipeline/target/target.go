package target

import (
	"iter"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/revision"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// Key identifies a management cluster.
type Key struct {
	// Destination is that of Argo CD or of a Flux kubeConfig, "" for the controller's own cluster.
	Destination string
	// Folder is the environment folder, "" outside of all.
	Folder string
}

func (k Key) String() string { return strings.TrimSpace(k.Folder + " " + k.Destination) }

// Contains reports whether other is k or an environment inside it.
func (k Key) Contains(other Key) bool {
	return k.Destination == other.Destination && (k.Folder == "" || revision.Within(other.Folder, k.Folder))
}

// Unit is a unit in a comparison.
type Unit struct {
	*render.Unit
	Target Key
	// Environment is the folder by which reports and approvals name the target: see Comparison.Named.
	Environment string
	// Peer is the same unit on the other side, and Owner the parent on this side.
	Peer, Owner *Unit
	// Children are the units that it defines.
	Children []*Unit
	// Dormant is true for files that a unit delivers on the other side and none on this
	// one. They are in the repository, but reach no cluster.
	Dormant bool
	// Bundle names the Rancher Fleet bundle that holds a unit of the layout.
	Bundle string
	// InputsChanged is true for a removed or hidden unit whose files may have changed too.
	InputsChanged bool
	// Endangered, if set, says why the objects of a unit that remains may be deleted.
	Endangered string
	// Stays, if set, says why the objects of a removed unit stay as they are.
	Stays string
	// Observed is true for a unit of the base that is made of a cluster's objects, and not rendered.
	Observed bool
	// Dropped are the objects of a unit of the base that it stops delivering if it gets the files
	// of the head before its new definition.
	Dropped map[model.Reference]bool

	newStops []render.Stop
	// hiddenBy and counterpart answer the functions of those names.
	hiddenBy, counterpart *Unit
}

// Changed reports whether the unit is added, removed, or has other inputs.
func (u *Unit) Changed() bool { return u.Peer == nil || u.Peer.Digest != u.Digest }

// InScope reports whether the user selected the unit on either side.
func (u *Unit) InScope() bool { return u.Selected || u.Peer != nil && u.Peer.Selected }

// Member is an object with the unit that renders it.
type Member struct {
	*render.Object
	Unit *Unit
}

// Entry is one name in one target. A side has several members if it defines the name twice.
type Entry struct {
	model.Reference
	Target     Key
	Head, Base []Member
	// Dormant is a manifest of this name that the head has but does not deliver.
	Dormant *render.Object
}

// Comparison is both sides of a change.
type Comparison struct {
	Head, Base []*Unit
	Entries    []*Entry

	// splitFrom has the environment around each folder that is a target only because of a removal.
	splitFrom map[string]string
}

// Named is a target as reports and approvals name it. A folder that is set apart only for this
// change keeps the name of its environment, so that an approval matches with or without the removal.
func (c *Comparison) Named(k Key) Key {
	if environment := c.splitFrom[k.Folder]; environment != "" {
		k.Folder = environment
	}
	return k
}

// Compare matches two sides. With single, everything goes to one cluster, as it must when
// the base is the state of one cluster.
func Compare(head, base []*render.Unit, single bool) *Comparison {
	c := &Comparison{Head: wrap(head), Base: wrap(base)}
	findBundles(c.Head)
	findBundles(c.Base)
	c.findDormant()
	if !single {
		c.assignTargets()
	}
	for _, u := range slices.Concat(c.Head, c.Base) {
		u.Environment = c.Named(u.Target).Folder
	}
	c.pair()
	c.findUnpairedDormant()
	findHidden(c.Head, c.Base)
	findHidden(c.Base, c.Head)
	c.collect()
	return c
}

func wrap(units []*render.Unit) []*Unit {
	wrapped := make(map[*render.Unit]*Unit, len(units))
	return lists.Map(units, func(u *render.Unit) *Unit {
		owner := wrapped[u.Parent]
		wrapped[u] = &Unit{Unit: u, Owner: owner}
		if owner != nil {
			owner.Children = append(owner.Children, wrapped[u])
		}
		return wrapped[u]
	})
}

// Awake lists the units that are not dormant.
func Awake(units []*Unit) []*Unit {
	return lists.Filter(units, func(u *Unit) bool { return !u.Dormant })
}

// pair finds the peers, from the strictest match to the loosest.
func (c *Comparison) pair() {
	type key struct {
		render.ID
		target Key
		detail string
	}
	for _, keyOf := range []func(*Unit) key{
		func(u *Unit) key { return key{u.ID, u.Target, u.Home + u.Digest} },
		func(u *Unit) key { return key{u.ID, u.Target, u.Home} },
		func(u *Unit) key { return key{render.ID{Kind: u.Kind}, u.Target, u.Digest} }, // moved
		func(u *Unit) key { return key{ID: u.ID, target: u.Target} },
		func(u *Unit) key { return key{ID: u.ID, detail: u.Target.Folder} }, // another destination
	} {
		single := func(u *Unit) bool { return u.Peer == nil && !u.Dormant }
		unpaired := lists.Filter(c.Base, single)
		waiting := make(map[key][]*Unit, len(unpaired))
		for _, u := range unpaired {
			k := keyOf(u)
			waiting[k] = append(waiting[k], u)
		}
		for _, u := range lists.Filter(c.Head, single) {
			if k := keyOf(u); len(waiting[k]) > 0 {
				u.Peer, waiting[k] = waiting[k][0], waiting[k][1:]
				u.Peer.Peer = u
				render.RefuteByPeer(u.Unit, u.Peer.Unit)
				render.RefuteByPeer(u.Peer.Unit, u.Unit)
			}
		}
	}
}

// members yields the objects of units.
func members(units []*Unit) iter.Seq[Member] {
	return func(yield func(Member) bool) {
		for _, u := range units {
			for _, o := range u.Objects {
				if !yield(Member{o, u}) {
					return
				}
			}
		}
	}
}

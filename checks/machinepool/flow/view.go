package flow

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/provider"
)

// View is one evaluation of the module.
type View struct {
	run   *run
	nodes []*Node
	// made are those of the nodes that Nodes lists.
	made []*Node
	// byAddress is made by the first call of Node.
	byAddress map[string]*Node
	// refused remembers Refuses.
	refused map[*Node]Certainty
}

// Nodes lists the resources and data sources of all modules, without those that are
// certainly never made.
func (v *View) Nodes() []*Node {
	if v.made == nil {
		v.made = slices.DeleteFunc(slices.Clone(v.nodes), func(n *Node) bool { return n.Exists() == No })
	}
	return v.made
}

// Node finds a resource by its address.
func (v *View) Node(address string) *Node {
	if v.byAddress == nil {
		v.byAddress = make(map[string]*Node, len(v.nodes))
		for _, n := range slices.Backward(v.nodes) { // the first of an address counts
			v.byAddress[n.address] = n
		}
	}
	return v.byAddress[address]
}

// Of returns how certain a taint follows a source of the view.
func (v *View) Of(t Taint, source string) Certainty { return t.of(v.run.bits[source]) }

// Roll is one way in which a change of a source reaches the members of a group.
type Roll struct {
	Certainty
	Cause Cause
	// Effect is the row's entry; it is empty for replacement and count.
	Effect provider.Effect
	// Kept is how certain the members themselves stay, restarted or updated in place.
	Kept Certainty
	// Live is how certain they are updated without even a restart.
	Live Certainty
	// Path is the proof, from the source to the effect.
	Path []Step
}

// Rolls lists the ways in which the source rolls a group, the most certain
// first.
func (v *View) Rolls(n *Node, source string) []Roll {
	bit := v.run.bits[source]
	var out []Roll
	for _, r := range n.rolls() {
		if c := r.taint.of(bit); c != No {
			out = append(out, Roll{Certainty: c, Cause: r.cause, Effect: r.effect, Kept: n.keeps(r.effect, bit), Live: n.updatesLive(r.effect, bit), Path: append(r.taint.trail.steps(), r.end)})
		}
	}
	slices.SortStableFunc(out, func(a, b Roll) int { return int(b.Certainty) - int(a.Certainty) })
	return out
}

// Delivery says whether new members of a group get the present value of a
// source.
type Delivery struct {
	Certainty
	// Stuck tells where an old value stays; it is empty when the value is
	// nowhere in what the group starts members with.
	Stuck string
	// At is the position of that place.
	At Step
	// Path leads from the source to it.
	Path []Step
}

// Delivers follows a source into what a group starts new members with.
func (v *View) Delivers(n *Node, source string) Delivery {
	d := n.delivers(v.run.bits[source])
	return Delivery{Certainty: d.Certainty, Stuck: d.stuck, At: Step{Text: n.address, Range: d.at}, Path: d.trail.steps()}
}

// Remote is what goes into modules that are not read, and which those are.
func (v *View) Remote() (Taint, []string) {
	var t Taint
	var names []string
	for _, i := range v.run.instances() {
		for _, c := range i.module.Calls {
			if c.Module == nil {
				names = append(names, i.prefix+"module."+c.Name)
				t = join(t, i.remote(c).total())
			}
		}
	}
	return t, names
}

// Provisioned is what provisioners and provider configurations use.
func (v *View) Provisioned() Taint {
	var t Taint
	for _, n := range v.nodes {
		for _, p := range n.resource.Provisioners {
			t = join(t, n.instance.body(n.bound(), p.Body, n.address+".provisioner", nil).total())
		}
	}
	for _, i := range v.run.instances() {
		for _, p := range i.module.Providers {
			t = join(t, i.body(nil, p.Block.Body, i.prefix+"provider."+p.Address(), nil).total())
		}
	}
	return t.limit(Maybe)
}

// Launches are the launch resources that a group starts members with; complete
// is false when it also names something else.
func (n *Node) Launches() (list []*Node, complete bool) {
	complete = true
	if n.row == nil {
		return nil, false
	}
	for _, l := range n.row.Launches {
		for _, path := range l.Arguments {
			for _, p := range n.set(path) {
				targets := launchTargets(p.instance.eval(p.env, p.expr).at(p.rest...))
				complete = complete && len(targets) > 0
				list = appendNew(list, targets...)
			}
		}
	}
	return list, complete
}

// Targets reports whether a scaler certainly or perhaps acts on a group.
func (n *Node) Targets(group *Node) Certainty {
	if n.row == nil || n.row.Target == "" {
		return No
	}
	out := No
	for _, p := range n.set(n.row.Target) {
		origins := p.instance.eval(p.env, p.expr).at(p.rest...).origins
		if len(origins) == 0 {
			out = max(out, Maybe)
		}
		for _, o := range origins {
			if o.node == group {
				return Yes
			}
		}
	}
	return out
}

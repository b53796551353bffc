package flow

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/provider"
)

// View is the result of one taint analysis of a module: which of its resources' arguments depend on
// which sources (tracked inputs).
type View struct {
	run   *analysisRun
	nodes []*Node
	// existingNodes caches the result of Nodes.
	existingNodes []*Node
	// byAddress is built by the first call of Node.
	byAddress    map[string]*Node
	refusesCache map[*Node]Certainty
}

// Nodes returns the resources and data sources of all modules, except those that certainly have no
// instances.
func (v *View) Nodes() []*Node {
	if v.existingNodes == nil {
		v.existingNodes = slices.DeleteFunc(slices.Clone(v.nodes), func(n *Node) bool { return n.Exists() == No })
	}
	return v.existingNodes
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

// Of returns how certainly a value with taint t depends on a source of the view.
func (v *View) Of(t Taint, source string) Certainty {
	return t.certainty(v.run.trackedInputBits[source])
}

// Roll is one way in which a change of a source rolls the members (instances) of a scaling group.
type Roll struct {
	Certainty
	Cause Cause
	// Effect is the entry in the table of resource types. It is set only for the cause Rolled.
	Effect provider.Effect
	// Kept is how certain it is that members are only restarted or updated in place.
	Kept Certainty
	// Live is how certain it is that they are updated without a restart.
	Live Certainty
	// Path is the dependency path, from the source to the effect.
	Path []Step
}

// Rolls lists the ways in which the source rolls a group, the most certain
// first.
func (v *View) Rolls(n *Node, source string) []Roll {
	bit := v.run.trackedInputBits[source]
	var out []Roll
	for _, r := range n.rollTriggers() {
		if c := r.taint.certainty(bit); c != No {
			out = append(out, Roll{
				Certainty: c,
				Cause:     r.cause,
				Effect:    r.effect,
				Kept:      n.keepsMembers(r.effect, bit),
				Live:      n.updatesLive(r.effect, bit),
				Path:      append(r.taint.dependencyPath.steps(), r.lastStep),
			})
		}
	}
	slices.SortStableFunc(out, func(a, b Roll) int { return int(b.Certainty) - int(a.Certainty) })
	return out
}

// Delivery says whether new members of a group get the current value of a source.
type Delivery struct {
	Certainty
	// Stuck explains why members keep getting an old value. It is empty if they do not get the value at
	// all.
	Stuck string
	// At is the position of the cause of Stuck.
	At Step
	// Path is the dependency path, from the source to the user data.
	Path []Step
}

// Delivers reports whether the user data of a group's new members has the current value of a source.
func (v *View) Delivers(n *Node, source string) Delivery {
	d := n.deliveryToMembers(v.run.trackedInputBits[source])
	return Delivery{Certainty: d.Certainty, Stuck: d.whyStale, At: Step{Text: n.address, Range: d.at}, Path: d.dependencyPath.steps()}
}

// Remote returns the taint of the arguments of modules whose source is not available, and their
// addresses.
func (v *View) Remote() (Taint, []string) {
	var t Taint
	var names []string
	for _, i := range v.run.instances() {
		for _, c := range i.module.Calls {
			if c.Module == nil {
				names = append(names, i.addressPrefix+"module."+c.Name)
				t = join(t, i.remoteOutputs(c).totalTaint())
			}
		}
	}
	return t, names
}

// Provisioned returns the inputs that provisioners and provider configurations use. What those do with
// them is unknown, so each is at most Maybe.
func (v *View) Provisioned() Taint {
	var t Taint
	for _, n := range v.nodes {
		for _, p := range n.resource.Provisioners {
			t = join(t, n.instance.evalBody(n.iteratorEnv(), p.Body, n.address+".provisioner", nil).totalTaint())
		}
	}
	for _, i := range v.run.instances() {
		for _, p := range i.module.Providers {
			t = join(t, i.evalBody(nil, p.Block.Body, i.addressPrefix+"provider."+p.Address(), nil).totalTaint())
		}
	}
	return t.atMost(Maybe)
}

// Launches returns the launch templates from which a group starts members. complete is false if it also
// refers to something else, such as an existing template.
func (n *Node) Launches() (list []*Node, complete bool) {
	complete = true
	if n.typeFacts == nil {
		return nil, false
	}
	for _, l := range n.typeFacts.Launches {
		for _, path := range l.Arguments {
			for _, site := range n.nonNullSites(path) {
				targets := launchTargets(site.taints())
				complete = complete && len(targets) > 0
				list = appendNew(list, targets...)
			}
		}
	}
	return list, complete
}

// Targets returns how certain it is that n, an autoscaler or scaling policy, acts on a group. It is Maybe
// if n names its target by anything but the attribute of a resource.
func (n *Node) Targets(group *Node) Certainty {
	if n.typeFacts == nil || n.typeFacts.Target == "" {
		return No
	}
	out := No
	for _, site := range n.nonNullSites(n.typeFacts.Target) {
		origins := site.taints().copiedFrom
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

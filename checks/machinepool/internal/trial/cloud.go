package trial

import (
	"fmt"
	"regexp"
	"strings"

	"github.com/zclconf/go-cty/cty"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/module"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/provider"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// Cloud is what a refresh finds of the pool's scaling group.
type Cloud struct {
	Desired int
	Members []Member
}

// Member is one instance of the group.
type Member struct {
	Number int
	Zone   string
	State  State
	// Outdated is true for one that was launched before the last change of the launch configuration.
	Outdated bool
}

// State is the state of a member, whatever its cloud calls it.
type State int

// The states.
const (
	Running State = iota
	Starting
	Stopping
	Stopped
	Terminated
)

// Platform says how a cloud lists the members of a group.
type Platform struct {
	// Name is the cloud's own name of a member.
	Name func(Member) string
	// IDEnding is how the provider ID of a member's Node ends.
	IDEnding func(Member) string
	// IDPattern matches a whole provider ID.
	IDPattern *regexp.Regexp
	// Zonal is true if the zone is part of that.
	Zonal bool

	// groupID is set if provider IDs contain it. With a gap, they could be no keys of a map.
	groupID func(group *Resource) string
	// states has the cloud's words. A member in another state is not listed.
	states map[State]string
	// attributes answers a data source, with nil if it is of another type or asks for something unknown.
	attributes func(p *Platform, r *Run, source *Resource) map[string]cty.Value
}

// Group is the type of the module's only scaling group. It is empty if there are none or several:
// nobody knows then how the members are divided.
func (r *Run) Group() string {
	group := r.root.declare("the group", itsValue, func() cty.Value { return cty.StringVal(r.findGroup()) })
	text, _ := Text(group.value)
	return text
}

func (r *Run) findGroup() string {
	var types []string
	for _, s := range r.root.withDescendants() {
		for _, declared := range s.module.Resources {
			if rowOf(declared).Kind != provider.Group {
				continue
			}
			instances, known := s.instances(declared.Address(), declared.Repetition)
			if !known {
				return ""
			}
			for range instances {
				types = append(types, declared.Type)
			}
		}
	}
	if len(types) != 1 {
		return ""
	}
	return types[0]
}

// Platform is nil if the members of the module's group cannot be made up.
func (r *Run) Platform() *Platform { return platforms[r.Group()] }

// observe has the attributes that the cloud supplies for the nth instance of a resource.
func (r *Run) observe(resource *Resource, n int) map[string]cty.Value {
	if resource.Row.Kind == provider.Machine {
		return r.machine(resource, n)
	}
	if resource.Row.Kind != provider.Group && resource.Declared.Mode == module.Managed {
		return nil
	}

	p := r.Platform()
	switch {
	case r.Group() == "google_container_node_pool" && len(r.members()) == 0:
		// It has a group in each zone, whose members are known only when there are none.
		return gceAttributes(computeEngineZone, r, resource)
	case p == nil:
		return nil
	case resource.Declared.Mode == module.DataRead:
		return p.attributes(p, r, resource)
	}

	r.current.reads |= cloudDesired
	desired := cty.NumberIntVal(int64(r.Cloud.Desired))
	size := resource.Row.Size.Argument
	if block, name, nested := strings.Cut(size, "."); nested {
		return map[string]cty.Value{block: cty.TupleVal([]cty.Value{openObject(map[string]cty.Value{name: desired})})}
	}

	fields := map[string]cty.Value{size: desired, "actual_" + size: desired}
	if p.groupID != nil {
		fields["id"] = cty.StringVal(p.groupID(resource))
	}
	return fields
}

// machine is a member that is a resource of its own.
func (r *Run) machine(resource *Resource, n int) map[string]cty.Value {
	state := Running
	if members := r.members(); n < len(members) {
		state = members[n].State
	}
	if resource.Declared.Type != "aws_instance" {
		return nil
	}
	return map[string]cty.Value{"instance_state": cty.StringVal(ec2States[state])}
}

func (r *Run) members() []Member {
	r.current.reads |= cloudMembers
	return r.Cloud.Members
}

// describe lists the members that the cloud shows.
func (p *Platform) describe(r *Run, one func(Member) cty.Value) map[string]cty.Value {
	var items []cty.Value
	for _, m := range r.members() {
		if p.states[m.State] != "" {
			items = append(items, one(m))
		}
	}
	return map[string]cty.Value{"instances": cty.TupleVal(items)}
}

func (m Member) address() string { return fmt.Sprintf("10.0.%d.%d", m.Number/200, 10+m.Number%200) }

// Strings makes a list, which may be empty.
func Strings(items ...string) cty.Value {
	if len(items) == 0 {
		return cty.ListValEmpty(cty.String)
	}
	return cty.ListVal(lists.Map(items, cty.StringVal))
}

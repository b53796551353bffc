package trial

import (
	"slices"

	"github.com/zclconf/go-cty/cty"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/internal/table"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/provider"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// Cloud is the simulated state of the pool's scaling group, as a Terraform refresh would find it. A Run
// (one evaluation of the module) derives the attributes of groups, machines and data sources from it.
type Cloud struct {
	Desired int
	Members []Member
}

// Member is one instance of the group.
type Member struct {
	Number int
	Zone   string
	State  State
	// Outdated is true if the instance was launched before the last change of the launch configuration.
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

// GroupType returns the resource type of the module's only scaling group. It is empty if there are
// none, or several, among which the members cannot be divided.
func (r *Run) GroupType() string {
	find := func() cty.Value { return cty.StringVal(r.findGroupType()) }
	group := r.root.evaluateCached(nil, "the group", valueResult, find) // The cache holds only cty values.
	text, _ := AsString(group.value)
	return text
}

func (r *Run) findGroupType() string {
	var types []string
	for _, s := range r.root.withDescendants() {
		for _, declared := range s.module.Resources {
			if typeFactsOf(declared).Kind != provider.Group {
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
	if r.evaluator.assumeUnknownBlocksExist {
		// Groups that exclude each other may all be assumed to exist. Each then holds the whole pool.
		types = slices.CompactFunc(types, haveSamePlatform)
	}
	if len(types) != 1 {
		return ""
	}
	return types[0]
}

// Platform returns the cloud's description of the group's members, with templates for their attributes.
// It is nil if they cannot be simulated.
func (r *Run) Platform() *table.Platform { return table.PlatformOf(r.GroupType()) }

// Node is a member as its cloud's controller manager sees it.
type Node struct {
	Member
	// IDName is the part of the provider ID that identifies the member, and IDSuffix how that ID ends.
	// For an Auto Scaling group, they are i-0a000000000001000 and aws:///ZONE/i-0a000000000001000.
	// Both may contain UnknownMark.
	IDName, IDSuffix string
}

// Nodes returns a Node for each member of the group.
func (r *Run) Nodes() []Node {
	p := r.Platform()
	if p == nil {
		return nil
	}
	return lists.Map(r.Cloud.Members, func(m Member) Node { return nodeOf(p, m, r.placeholdersFor(p, m)) })
}

func nodeOf(p *table.Platform, m Member, values placeholders) Node {
	return Node{Member: m, IDName: values.fill(p.IDName), IDSuffix: values.fill(p.IDSuffix)}
}

// readMembers returns the members, and records that the current declaration depends on them.
func (r *Run) readMembers() []Member {
	r.recordDependency(readsMembers)
	return r.Cloud.Members
}

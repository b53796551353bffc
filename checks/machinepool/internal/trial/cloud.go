package trial

import (
	"bytes"
	"cmp"
	"fmt"
	"hash/crc32"
	"slices"
	"strconv"
	"strings"

	"github.com/hashicorp/hcl/v2/hclsyntax"
	"github.com/zclconf/go-cty/cty"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/internal/table"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/module"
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
	group := r.root.evaluateCached(nil, "the group", valueResult, func() cty.Value { return cty.StringVal(r.findGroupType()) })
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
		types = slices.CompactFunc(types, haveSamePlatform) // Each of these groups then holds the whole pool.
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
	// Both may contain UnknownMark.
	IDName, IDSuffix string
}

// Nodes returns a Node for each member of the group.
func (r *Run) Nodes() []Node {
	p := r.Platform()
	if p == nil {
		return nil
	}
	return lists.Map(r.Cloud.Members, func(m Member) Node { return nodeOf(p, m, r.placeholders(p, m)) })
}

func nodeOf(p *table.Platform, m Member, values placeholders) Node {
	return Node{Member: m, IDName: values.fill(p.IDName), IDSuffix: values.fill(p.IDSuffix)}
}

// cloudAttributes returns the attributes that the cloud supplies for the nth instance of a resource.
func (s *scope) cloudAttributes(resource *Resource, n int) map[string]cty.Value {
	switch {
	case resource.Declared.Mode == module.DataRead:
		if answer := s.run.dataSourceAttributes(resource); answer != nil {
			return answer
		}
		return s.unknownMemberListing(resource.Declared)
	case resource.TypeFacts.Kind == provider.Machine:
		return s.machineAttributes(resource, n)
	case resource.TypeFacts.Kind == provider.Group:
		return s.run.groupAttributes(resource)
	}
	return nil
}

// groupAttributes simulates a scaling group, with the desired count in the argument that holds its
// size.
func (r *Run) groupAttributes(resource *Resource) map[string]cty.Value {
	p := r.Platform()
	if p == nil {
		return nil
	}

	r.recordDependency(readsDesiredCount)
	desired := cty.NumberIntVal(int64(r.Cloud.Desired))
	fields := placeholders{resource: resource}.attributes(p.GroupAttributes)
	size := resource.TypeFacts.Size.Argument
	if block, name, nested := strings.Cut(size, "."); nested {
		fields[block] = cty.TupleVal([]cty.Value{objectWithOtherAttributesUnknown(map[string]cty.Value{name: desired})})
		return fields
	}
	fields[size] = desired
	fields["actual_"+size] = desired
	return fields
}

// dataSourceAttributes simulates a data source that lists members. It returns nil for any other, or if
// its query is not understood.
func (r *Run) dataSourceAttributes(source *Resource) map[string]cty.Value {
	p := r.Platform()
	if r.GroupType() == "google_container_node_pool" && len(r.readMembers()) == 0 {
		// A GKE node pool has a group in each zone, so its members can be simulated only if there are
		// none.
		p = table.PlatformOf("google_compute_instance_group_manager")
	}
	if p == nil && r.isAssumedToListMembers(source.Declared) {
		p = listingPlatform(source.Declared.Type)
	}
	if p == nil {
		return nil
	}

	switch source.Declared.Type {
	case "aws_instances":
		return r.ec2Instances(p, source)
	case "aws_instance":
		return r.ec2Instance(p, source)
	}
	for _, listing := range p.Listings {
		findsAll := len(source.Find("filter")) == 0 || r.isAssumedToListMembers(source.Declared)
		if listing.Type == source.Declared.Type && findsAll {
			return map[string]cty.Value{"instances": r.listMembers(p, listing)}
		}
	}
	return nil
}

// listMembers returns the result of a data source that lists members, without those in a state that the
// cloud has no name for.
func (r *Run) listMembers(p *table.Platform, listing table.Listing) cty.Value {
	var items []cty.Value
	for _, m := range r.readMembers() {
		if stateName(p, m.State) == "" {
			continue
		}
		attributes := r.placeholders(p, m).attributes(p.MemberAttributes)
		if listing.SoleAttribute != "" {
			items = append(items, attributes[listing.SoleAttribute])
		} else {
			items = append(items, objectWithOtherAttributesUnknown(attributes))
		}
	}
	return cty.TupleVal(items)
}

// isConditionalMemberListing reports whether a data source lists members and has a conditional count.
// Such a condition usually tests that the group exists, which it does in every run.
func (r *Run) isConditionalMemberListing(declared *module.Resource) bool {
	_, conditional := declared.Count.(*hclsyntax.ConditionalExpr)
	if !conditional || declared.Mode != module.DataRead {
		return false
	}
	p := r.Platform()
	return p != nil && slices.ContainsFunc(p.Listings, func(l table.Listing) bool { return l.Type == declared.Type })
}

// machineAttributes simulates a member that is a resource of its own, and sets resource.Node.
func (s *scope) machineAttributes(resource *Resource, n int) map[string]cty.Value {
	p := table.PlatformOf(resource.Declared.Type)
	if p == nil {
		return nil
	}

	m := Member{Number: s.instanceOffset + n}
	if members := s.run.readMembers(); m.Number < len(members) && stateName(p, members[m.Number].State) != "" {
		m.State = members[m.Number].State
	}

	// Each block numbers its instances from 0, so its address keeps their IDs apart.
	block := crc32.ChecksumIEEE([]byte(s.instancePath + resource.Address))
	values := s.run.placeholders(p, m)
	values.number = fmt.Sprintf("%d%04d", 10_000_000+block%90_000_000, n)
	values.resource = resource

	node := nodeOf(p, m, values)
	resource.Node = &node
	return values.attributes(p.MemberAttributes)
}

// readMembers returns the members, and records that the current declaration depends on them.
func (r *Run) readMembers() []Member {
	r.recordDependency(readsMembers)
	return r.Cloud.Members
}

func stateName(p *table.Platform, state State) string {
	words := p.States
	return [...]string{Running: words.Running, Starting: words.Starting, Stopping: words.Stopping, Stopped: words.Stopped, Terminated: words.Terminated}[state]
}

// firstMemberNumber gives the members of a group numbers of equal length.
const firstMemberNumber = 1000

// placeholders holds the values for {n}, {state} and the like in the attribute templates of a
// table.Platform.
type placeholders struct {
	member        Member
	number, state string
	// resource is nil for a member of a group.
	resource *Resource
}

func (r *Run) placeholders(p *table.Platform, m Member) placeholders {
	values := placeholders{member: m, number: strconv.Itoa(firstMemberNumber + m.Number), state: stateName(p, m.State)}
	if p.StatesInAnyCase && r.evaluator.usesUpperCaseStates() {
		values.state = strings.ToUpper(values.state)
	}
	return values
}

// usesUpperCaseStates guesses which spelling a module expects, for clouds that report either.
func usesUpperCaseStates(root *module.Module) bool {
	found := false
	root.Walk(func(m *module.Module) {
		for _, f := range m.Files {
			found = found || bytes.Contains(f.Source, []byte("RUNNING"))
		}
	})
	return found
}

func (p placeholders) attributes(texts map[string]string) map[string]cty.Value {
	fields := make(map[string]cty.Value, len(texts)+1)
	for name, text := range texts {
		if text == "{current}" { // whether it has the latest launch configuration
			fields[name] = cty.BoolVal(!p.member.Outdated)
		} else {
			fields[name] = cty.StringVal(p.fill(text))
		}
	}
	return fields
}

func (p placeholders) fill(text string) string {
	before, rest, found := strings.Cut(text, "{")
	if !found {
		return text
	}
	name, after, _ := strings.Cut(rest, "}")
	return before + p.valueOf(name) + p.fill(after)
}

func (p placeholders) valueOf(name string) string {
	switch {
	case name == "n":
		return p.number
	case name == "state":
		return p.state
	case name == "address":
		return p.member.address()
	case p.resource == nil: // The only other placeholder of a group's member is {zone}.
		return p.member.Zone
	}
	return cmp.Or(KnownText(p.resource.Value(name)), UnknownMark)
}

func (m Member) address() string { return fmt.Sprintf("10.0.%d.%d", m.Number/200, 10+m.Number%200) }

// StringList returns a list of strings, which may be empty.
func StringList(items ...string) cty.Value {
	if len(items) == 0 {
		return cty.ListValEmpty(cty.String)
	}
	return cty.ListVal(lists.Map(items, cty.StringVal))
}

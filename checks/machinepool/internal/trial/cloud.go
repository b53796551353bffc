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

// Group is the type of the module's only scaling group. It is empty if there are none or several:
// nobody knows then how the members are divided.
func (r *Run) Group() string {
	group := r.root.declare(nil, "the group", itsValue, func() cty.Value { return cty.StringVal(r.findGroup()) })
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
	if r.evaluator.standIns {
		types = slices.CompactFunc(types, haveLikeMembers)
	}
	if len(types) != 1 {
		return ""
	}
	return types[0]
}

// Platform is nil if the module has no group whose members can be made up.
func (r *Run) Platform() *table.Platform { return table.PlatformOf(r.Group()) }

// Node is a member as its cloud's controller manager sees it.
type Node struct {
	Member
	// Name is the part of its provider ID that identifies it, and Ending how that ID ends. Both may have gaps.
	Name, Ending string
}

// Nodes has one for each member of the group.
func (r *Run) Nodes() []Node {
	p := r.Platform()
	if p == nil {
		return nil
	}
	return lists.Map(r.Cloud.Members, func(m Member) Node { return nodeOf(p, m, r.placeholders(p, m)) })
}

func nodeOf(p *table.Platform, m Member, values placeholders) Node {
	return Node{Member: m, Name: values.fill(p.Name), Ending: values.fill(p.Ending)}
}

// observe has the attributes that the cloud supplies for the nth instance of a resource.
func (s *scope) observe(resource *Resource, n int) map[string]cty.Value {
	switch {
	case resource.Declared.Mode == module.DataRead:
		if answer := s.run.answer(resource); answer != nil {
			return answer
		}
		return s.unknownListing(resource.Declared)
	case resource.Row.Kind == provider.Machine:
		return s.machine(resource, n)
	case resource.Row.Kind == provider.Group:
		return s.run.group(resource)
	}
	return nil
}

func (r *Run) group(resource *Resource) map[string]cty.Value {
	p := r.Platform()
	if p == nil {
		return nil
	}

	r.current.reads |= cloudDesired
	desired := cty.NumberIntVal(int64(r.Cloud.Desired))
	fields := placeholders{resource: resource}.attributes(p.Group)
	size := resource.Row.Size.Argument
	if block, name, nested := strings.Cut(size, "."); nested {
		fields[block] = cty.TupleVal([]cty.Value{openObject(map[string]cty.Value{name: desired})})
		return fields
	}
	fields[size] = desired
	fields["actual_"+size] = desired
	return fields
}

// answer is nil for a data source that lists no members, or asks for something unknown.
func (r *Run) answer(source *Resource) map[string]cty.Value {
	p := r.Platform()
	if r.Group() == "google_container_node_pool" && len(r.members()) == 0 {
		// It has a group in each zone, whose members are known only when there are none.
		p = table.PlatformOf("google_compute_instance_group_manager")
	}
	if p == nil && r.listsMembers(source.Declared) {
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
		findsAll := len(source.Find("filter")) == 0 || r.listsMembers(source.Declared)
		if listing.Type == source.Declared.Type && findsAll {
			return map[string]cty.Value{"instances": r.list(p, listing)}
		}
	}
	return nil
}

func (r *Run) list(p *table.Platform, listing table.Listing) cty.Value {
	var items []cty.Value
	for _, m := range r.members() {
		if wordFor(p, m.State) == "" {
			continue
		}
		attributes := r.placeholders(p, m).attributes(p.Member)
		if listing.Only != "" {
			items = append(items, attributes[listing.Only])
		} else {
			items = append(items, openObject(attributes))
		}
	}
	return cty.TupleVal(items)
}

// guardsListing reports a data source that lists the members if some condition holds. Modules ask
// whether the group exists, which it does in every run.
func (r *Run) guardsListing(declared *module.Resource) bool {
	_, conditional := declared.Count.(*hclsyntax.ConditionalExpr)
	if !conditional || declared.Mode != module.DataRead {
		return false
	}
	p := r.Platform()
	return p != nil && slices.ContainsFunc(p.Listings, func(l table.Listing) bool { return l.Type == declared.Type })
}

// machine is a member that is a resource of its own.
func (s *scope) machine(resource *Resource, n int) map[string]cty.Value {
	p := table.PlatformOf(resource.Declared.Type)
	if p == nil {
		return nil
	}

	m := Member{Number: s.position + n}
	if members := s.run.members(); m.Number < len(members) && wordFor(p, members[m.Number].State) != "" {
		m.State = members[m.Number].State
	}

	// Each block numbers its instances from 0, so its address keeps their IDs apart.
	block := crc32.ChecksumIEEE([]byte(s.path + resource.Address))
	values := s.run.placeholders(p, m)
	values.n = fmt.Sprintf("%d%04d", 10_000_000+block%90_000_000, n)
	values.resource = resource

	node := nodeOf(p, m, values)
	resource.Node = &node
	return values.attributes(p.Member)
}

func (r *Run) members() []Member {
	r.current.reads |= cloudMembers
	return r.Cloud.Members
}

func wordFor(p *table.Platform, state State) string {
	words := p.States
	return [...]string{Running: words.Running, Starting: words.Starting, Stopping: words.Stopping, Stopped: words.Stopped, Terminated: words.Terminated}[state]
}

// firstNumber gives the members of a group numbers of equal length.
const firstNumber = 1000

// placeholders are the values for the texts of a platform.
type placeholders struct {
	member   Member
	n, state string
	// resource is nil for a member of a group.
	resource *Resource
}

func (r *Run) placeholders(p *table.Platform, m Member) placeholders {
	values := placeholders{member: m, n: strconv.Itoa(firstNumber + m.Number), state: wordFor(p, m.State)}
	if p.AnyCase && r.evaluator.writesCapitals() {
		values.state = strings.ToUpper(values.state)
	}
	return values
}

// mentionsRunning reports that a module spells states in capitals.
func mentionsRunning(root *module.Module) bool {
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
		if text == "{current}" {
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
		return p.n
	case name == "state":
		return p.state
	case name == "address":
		return p.member.address()
	case p.resource == nil:
		return p.member.Zone
	}
	return cmp.Or(Sketch(p.resource.Value(name)), Gap)
}

func (m Member) address() string { return fmt.Sprintf("10.0.%d.%d", m.Number/200, 10+m.Number%200) }

// Strings makes a list, which may be empty.
func Strings(items ...string) cty.Value {
	if len(items) == 0 {
		return cty.ListValEmpty(cty.String)
	}
	return cty.ListVal(lists.Map(items, cty.StringVal))
}

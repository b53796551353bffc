package trial

import (
	"slices"
	"strconv"
	"strings"

	"github.com/zclconf/go-cty/cty"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/contract"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/internal/table"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/module"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

func (r *Run) ec2Instance(p *table.Platform, source *Resource) map[string]cty.Value {
	id, _ := Text(source.Value("instance_id"))
	number, err := strconv.Atoi(strings.TrimPrefix(id, "i-0a"))
	members := r.members()
	n := slices.IndexFunc(members, func(m Member) bool { return m.Number == number-firstNumber })
	if err != nil || n < 0 {
		return nil
	}
	return r.placeholders(p, members[n]).attributes(p.Member)
}

func (r *Run) ec2Instances(p *table.Platform, source *Resource) map[string]cty.Value {
	members := r.members()
	filters, known := ec2Filters(source)
	for _, f := range filters {
		if matches := r.matcher(p, f); matches != nil {
			members = lists.Filter(members, matches)
		} else {
			known = false
		}
	}

	if !known {
		if !r.listsMembers(source.Declared) && !r.isOnlyQuery(source.Declared) {
			return nil
		}
		r.current.reads |= guessedMembers
	}

	id := func(m Member) string { return r.placeholders(p, m).fill(p.Name) }
	return map[string]cty.Value{
		"ids":         Strings(lists.Map(members, id)...),
		"private_ips": Strings(lists.Map(members, Member.address)...),
	}
}

// isOnlyQuery reports a data source that must be the one which finds the members, whatever its filters mean.
func (r *Run) isOnlyQuery(declared *module.Resource) bool {
	only := !declared.Repeated() || len(r.members()) == 0
	r.root.module.Walk(func(m *module.Module) {
		for _, other := range m.Data {
			only = only && (other == declared || other.Type != declared.Type)
		}
	})
	return only
}

type ec2Filter struct {
	name   string
	values cty.Value
}

// ec2Filters turns the arguments of aws_instances into filters, as the provider does.
func ec2Filters(source *Resource) (filters []ec2Filter, known bool) {
	states := source.Value("instance_state_names")
	if Sketch(states) == "" {
		states = Strings("running")
	}
	filters = []ec2Filter{{"instance-state-name", states}}

	if tags := source.Value("instance_tags"); !tags.IsNull() {
		if !iterable(tags) {
			return filters, false
		}
		for key, value := range tags.Elements() {
			filters = append(filters, ec2Filter{"tag:" + Sketch(key), value})
		}
	}

	names := source.Find("filter.name")
	values := source.Find("filter.values")
	if len(names) != len(values) {
		return filters, false
	}
	for n, name := range names {
		filters = append(filters, ec2Filter{Sketch(name.Value), values[n].Value})
	}
	return filters, true
}

// matcher is nil for a filter whose meaning is not known.
func (r *Run) matcher(p *table.Platform, f ec2Filter) func(Member) bool {
	text := Sketch(f.values)
	values := strings.Split(text, "\n")
	all := func(Member) bool { return true }
	current := func(m Member) bool { return !m.Outdated }
	if strings.ContainsAny(text, "*?") {
		return nil
	}

	switch f.name {
	case "tag:aws:autoscaling:groupName", "tag:eks:nodegroup-name", "tag:eks:cluster-name", "vpc-id":
		return all
	case "image-id", "tag:aws:ec2launchtemplate:version":
		if items, _ := List(f.values); len(items) == 1 {
			return current
		}
	case "instance-state-name":
		if !partial(text) {
			return func(m Member) bool { return slices.Contains(values, wordFor(p, m.State)) }
		}
	case "availability-zone":
		// The made-up zones say nothing about one that the module names itself.
		if strings.Contains(Sketch(r.read("cluster_failure_domains")), values[0]) && !partial(text) {
			return func(m Member) bool { return slices.Contains(values, m.Zone) }
		}
	}

	if !strings.HasPrefix(f.name, "tag:") {
		return nil
	}
	if version, _ := Text(r.read(contract.Version)); version != "" && strings.Contains(text, version[1:]) {
		return current
	}
	if strings.HasPrefix(f.name, "tag:captf.io/") || strings.Contains(text, Sketch(r.read("machinepool_name"))) {
		return all
	}
	return nil
}

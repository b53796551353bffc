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

// ec2Instances simulates the data source aws_instances, by applying its filters to the simulated instances of
// the pool, its members. p has the templates for their IDs.
//
// If a filter is not understood, the result is nil, which means unknown. The exception is the query with which
// the module finds its own members: there, such a filter is guessed to pass them all.
func (r *Run) ec2Instances(p *table.Platform, source *Resource) map[string]cty.Value {
	members := r.readMembers()
	filters, allUnderstood := ec2Filters(source)
	for _, f := range filters {
		if matches := r.memberPredicate(p, f); matches != nil {
			members = lists.Filter(members, matches)
		} else {
			allUnderstood = false
		}
	}

	if !allUnderstood {
		findsOwnMembers := r.isAssumedToListMembers(source.Declared) || r.isOnlyQuery(source.Declared)
		if !findsOwnMembers {
			return nil
		}
		r.recordDependency(readsGuessedMembers) // The result now rests on a guess.
	}

	id := func(m Member) string { return r.placeholdersFor(p, m).fill(p.IDName) }
	return map[string]cty.Value{
		"ids":         StringList(lists.Map(members, id)...),
		"private_ips": StringList(lists.Map(members, Member.address)...),
	}
}

// ec2Instance simulates the data source aws_instance, with the attribute templates of the platform p.
// It returns nil unless instance_id is that of a simulated member: "i-0a" and a number from firstMemberNumber up.
func (r *Run) ec2Instance(p *table.Platform, source *Resource) map[string]cty.Value {
	id, _ := AsString(source.Value("instance_id"))
	number, err := strconv.Atoi(strings.TrimPrefix(id, "i-0a"))
	members := r.readMembers()
	n := slices.IndexFunc(members, func(m Member) bool { return m.Number == number-firstMemberNumber })
	if err != nil || n < 0 {
		return nil
	}
	return r.placeholdersFor(p, members[n]).attributes(p.MemberAttributes)
}

// isOnlyQuery reports whether the module has no other data source of this type.
func (r *Run) isOnlyQuery(declared *module.Resource) bool {
	if declared.Repeated() && len(r.readMembers()) > 0 {
		return false // Each of its instances may find a different share of the members.
	}
	only := true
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
	if KnownText(states) == "" {
		states = StringList("running")
	}
	filters = []ec2Filter{{"instance-state-name", states}}

	if tags := source.Value("instance_tags"); !tags.IsNull() {
		if !iterable(tags) {
			return filters, false
		}
		for key, value := range tags.Elements() {
			filters = append(filters, ec2Filter{"tag:" + KnownText(key), value})
		}
	}

	names := source.Find("filter.name")
	values := source.Find("filter.values")
	if len(names) != len(values) {
		return filters, false
	}
	for n, name := range names {
		filters = append(filters, ec2Filter{KnownText(name.Value), values[n].Value})
	}
	return filters, true
}

// memberPredicate returns the test that an EC2 filter applies to members, or nil if its meaning is not
// known.
func (r *Run) memberPredicate(p *table.Platform, f ec2Filter) func(Member) bool {
	text := KnownText(f.values)
	values := strings.Split(text, "\n") // KnownText puts each element on a line.
	if strings.ContainsAny(text, "*?") {
		return nil
	}

	switch f.name {
	case "tag:aws:autoscaling:groupName", "tag:eks:nodegroup-name", "tag:eks:cluster-name", "vpc-id":
		return anyMember // The value is taken to be the pool's own.
	case "image-id", "tag:aws:ec2launchtemplate:version":
		if items, _ := AsList(f.values); len(items) == 1 {
			return isUpToDate // The one value is taken to be the current image or version.
		}
	case "instance-state-name":
		if !isPartlyKnown(text) {
			return func(m Member) bool { return slices.Contains(values, stateName(p, m.State)) }
		}
	case "availability-zone":
		namesSimulatedZone := strings.Contains(KnownText(r.readInput("cluster_failure_domains")), values[0])
		if namesSimulatedZone && !isPartlyKnown(text) {
			return func(m Member) bool { return slices.Contains(values, m.Zone) }
		}
	}

	if !strings.HasPrefix(f.name, "tag:") {
		return nil
	}
	return r.ownTagPredicate(f.name, text)
}

// ownTagPredicate guesses what a filter on one of the module's own tags selects, or returns nil. A tag
// with the Kubernetes version misses older instances. One that identifies the pool is on all of them.
func (r *Run) ownTagPredicate(name, text string) func(Member) bool {
	version, _ := AsString(r.readInput(contract.Version))
	if version != "" && strings.Contains(text, version[len("v"):]) {
		return isUpToDate
	}
	identifiesPool := strings.HasPrefix(name, "tag:captf.io/") || strings.Contains(text, KnownText(r.readInput("machinepool_name")))
	if identifiesPool {
		return anyMember
	}
	return nil
}

func anyMember(Member) bool { return true }

func isUpToDate(m Member) bool { return !m.Outdated }

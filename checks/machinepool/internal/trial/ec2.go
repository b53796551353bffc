package trial

import (
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/zclconf/go-cty/cty"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/contract"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

var ec2States = map[State]string{Running: "running", Starting: "pending", Stopping: "stopping", Stopped: "stopped", Terminated: "terminated"}

func ec2ID(m Member) string { return fmt.Sprintf("i-0a%015x", m.Number) }

var ec2 = &Platform{
	Name:       ec2ID,
	IDEnding:   func(m Member) string { return "aws:///" + m.Zone + "/" + ec2ID(m) },
	IDPattern:  regexp.MustCompile(`^aws:///[^/]+/i-[0-9a-f]+$`),
	Zonal:      true,
	states:     ec2States,
	attributes: ec2Attributes,
}

func ec2Attributes(_ *Platform, r *Run, source *Resource) map[string]cty.Value {
	switch source.Declared.Type {
	case "aws_instances":
		return r.ec2Instances(source)
	case "aws_instance":
		id, _ := Text(source.Value("instance_id"))
		number, err := strconv.ParseInt(strings.TrimPrefix(id, "i-0a"), 16, 32)
		for _, m := range r.members() {
			if err == nil && m.Number == int(number) {
				return map[string]cty.Value{
					"id":                cty.StringVal(id),
					"instance_id":       cty.StringVal(id),
					"availability_zone": cty.StringVal(m.Zone),
					"instance_state":    cty.StringVal(ec2States[m.State]),
					"private_ip":        cty.StringVal(m.address()),
				}
			}
		}
	}
	return nil
}

func (r *Run) ec2Instances(source *Resource) map[string]cty.Value {
	filters, known := ec2Filters(source)
	if !known {
		return nil
	}

	members := r.members()
	for _, f := range filters {
		matches := r.matcher(f)
		if matches == nil {
			return nil
		}
		members = lists.Filter(members, matches)
	}
	return map[string]cty.Value{
		"ids":         Strings(lists.Map(members, ec2ID)...),
		"private_ips": Strings(lists.Map(members, Member.address)...),
	}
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
			return nil, false
		}
		for key, value := range tags.Elements() {
			filters = append(filters, ec2Filter{"tag:" + Sketch(key), value})
		}
	}

	names := source.Find("filter.name")
	values := source.Find("filter.values")
	if len(names) != len(values) {
		return nil, false
	}
	for n, name := range names {
		filters = append(filters, ec2Filter{Sketch(name.Value), values[n].Value})
	}
	return filters, true
}

// matcher is nil for a filter whose meaning is not known.
func (r *Run) matcher(f ec2Filter) func(Member) bool {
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
			return func(m Member) bool { return slices.Contains(values, ec2States[m.State]) }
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

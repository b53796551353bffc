package machinepool

import (
	"fmt"
	"slices"
	"strings"

	"github.com/zclconf/go-cty/cty"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/flow"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/internal/trial"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

const (
	failureDomains        = "failure_domains"
	clusterFailureDomains = "cluster_failure_domains"
)

func poolDomainsEmpty() Rule {
	return Rule{
		Meta: model.Meta{
			ID: "pool/domains-empty", Severity: model.Warning,
			Title: "The module fails without failure domains",
			Why: "failure_domains is empty unless the MachinePool lists some, and the module must then choose. If it needs an entry, " +
				"such a pool never gets an instance.",
			Fix:    "Use var.cluster_failure_domains when var.failure_domains is empty.",
			Source: "CAPTF MachinePool role, failure_domains (input)",
			Fails:  model.Example{Args: lint, Files: awsPool("length(var.failure_domains) > 0 ? var.failure_domains : var.cluster_failure_domains", "var.failure_domains")},
		},
		Check: withOrWithoutSink(checkDomainsEmpty),
	}
}

func checkDomainsEmpty(in *Input, out *model.Sink) {
	const advice = "use var.cluster_failure_domains when var.failure_domains is empty"

	t := in.trials()
	s := about(t.all, noDomains)[0]
	if faults := t.faults(s); len(faults) > 0 {
		out.Report(cure(s.failed(faults[0]), advice, nil))
		return
	}

	for _, sink := range in.sinks() {
		// Google and Azure choose by themselves.
		if sink.File().Provider != "aws" {
			continue
		}
		if p := in.emptyPlacement(s, sink); p != nil {
			f := s.finding(p.At, sink.Address(), "%s of %s is empty, so the pool gets no instances", p.Path, sink.Address())
			out.Report(cure(f, advice, nil))
		}
	}

	if sink := in.onlySink(t.usual); sink != nil && t.accepts(s) {
		if len(in.sinks()) == 1 && s.Absent(sink.Resource()) {
			out.Report(cure(s.finding(sink.Resource().Block.DefRange(), sink.Address(), "%s has no instance", sink.Address()), advice, nil))
		}
	}
}

// emptyPlacement is the argument that leaves a sink without any zone, or nil.
func (in *Input) emptyPlacement(s *situation, sink *flow.Node) *trial.Argument {
	t := in.trials()
	if p := s.placement(sink); p != nil && t.accepts(s) {
		if p.empty() && !t.usual.placement(sink).empty() {
			return &p.Argument
		}
		return nil
	}

	// The flow analysis also sees a group whose instances a trial cannot list.
	view := in.flows().In(noDomainsMode)
	group := view.Node(sink.Address())
	if group.Exists() != flow.Yes {
		return nil
	}

	var empty *trial.Argument
	for _, setting := range lists.Concat(placementArguments, group.Settings) {
		if setting.Value.IsNull() {
			continue
		}
		if items, known := trial.List(setting.Value); !known || len(items) > 0 {
			return nil
		}
		if view.Of(setting.Taint, failureDomains) != flow.No {
			empty = &trial.Argument{Path: setting.Attribute.Name, At: setting.Attribute.NameRange}
		}
	}
	return empty
}

// placementArguments name the zones of a group or machine, or subnets in them.
var placementArguments = []string{
	"availability_zones", "vpc_zone_identifier", "subnet_ids", "distribution_policy_zones", "node_locations", "zones",
	"placement_configurations.availability_domain", "availability_zone", "zone",
}

// placement is where the instances of a sink may start.
type placement struct {
	trial.Argument
	// entries are zones or subnets, each of which may be unknown.
	entries []string
}

func (p *placement) empty() bool { return p != nil && len(p.entries) == 0 }

// placement is nil where not even the number of entries is known.
func (s *situation) placement(sink *flow.Node) *placement {
	var p *placement
	for _, r := range s.instancesOf(sink) {
		for _, a := range r.Find(placementArguments...) {
			if p == nil {
				p = &placement{Argument: a}
			}
			items, isList := trial.List(a.Value)
			if !isList && a.Value.Type() != cty.String {
				return nil
			}
			if !isList {
				items = []cty.Value{a.Value}
			}
			p.entries = append(p.entries, lists.Map(items, trial.Sketch)...)
		}
	}
	return p
}

func poolDomainsMismatch() Rule {
	return Rule{
		Meta: model.Meta{
			ID: "pool/domains-mismatch", Severity: model.Warning,
			Title: "Instances are placed in other failure domains than the pool lists",
			Why: "A module may choose the zones only while failure_domains is empty. Otherwise workloads lose the spread that was asked for, or run " +
				"away from their volumes.",
			Fix:    "Use every entry of var.failure_domains and no other zone, and keep that argument out of ignore_changes.",
			Source: "CAPTF MachinePool role, failure_domains (input)",
			Fails:  model.Example{Args: lint, Files: awsPool("? var.failure_domains :", "? [var.failure_domains[0]] :")},
		},
		Check: firstBreach("use exactly the zones of var.failure_domains", placedAsListed),
	}
}

func placedAsListed(in *Input, s *situation) *breach {
	if s.topic != usualPool && s.topic != otherDomains {
		return nil
	}
	sink := in.onlySink(s)
	if sink == nil {
		return nil
	}
	p := s.placement(sink)
	if p == nil || p.empty() {
		return nil
	}

	t := in.trials()
	wanted := texts(s.Inputs[failureDomains])
	wrong := func(format string, args ...any) *breach {
		b := breachAt(p.At, sink.Address(), "%s of %s %s", p.Path, sink.Address(), fmt.Sprintf(format, args...))
		b.with = fmt.Sprintf("%d of the cluster's 3 zones in failure_domains", len(wanted))
		return b
	}

	for _, entry := range p.entries {
		if slices.Contains(t.zones, entry) && !slices.Contains(wanted, entry) {
			return wrong("has a zone that is not among them")
		}
	}
	if n := mostDistinct(p.entries); n < len(wanted) {
		return wrong("has only %d", n)
	}
	if !isGroup(sink) {
		return nil
	}

	// A zone may have several subnets, so only a number that does not fall with the zones tells.
	if usual := t.usual.placement(sink); usual != nil && len(wanted) == 1 {
		if len(p.entries) == len(t.zones) && len(usual.entries) == len(t.zones) {
			return wrong("still has 3 entries")
		}
	}

	// Elsewhere new zones replace the group, which is a reason to ignore them.
	if sink.Resource().Type == "aws_autoscaling_group" && sink.Ignores(p.Path) {
		return wrong("keeps its first value, because it is under ignore_changes")
	}
	return nil
}

// mostDistinct counts different texts. Any that has a gap may differ from all others.
func mostDistinct(list []string) int {
	whole := lists.Filter(list, func(text string) bool { return !strings.Contains(text, trial.Gap) })
	return len(list) - len(whole) + len(lists.Set(whole))
}

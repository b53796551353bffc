package machinepool

import (
	"github.com/zclconf/go-cty/cty"

	"github.com/rollout-pin/kubectl-rollout-pin/checks"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/flow"
)

const failureDomains = "failure_domains"

func poolDomainsEmpty() Rule {
	return Rule{
		Meta: checks.Meta{
			ID: "pool/domains-empty", Severity: checks.Warning,
			Title: "The module fails without failure domains",
			Why: "failure_domains is empty unless the MachinePool lists some, and the module must then choose. If it needs an entry, " +
				"such a pool never gets an instance.",
			Fix:    "Use var.cluster_failure_domains when var.failure_domains is empty.",
			Source: "CAPTF MachinePool role, failure_domains (input)",
			Fails:  checks.Example{Args: lint, Files: awsPool("length(var.failure_domains) > 0 ? var.failure_domains : var.cluster_failure_domains", "var.failure_domains")},
		},
		Check: withSink(checkDomainsEmpty),
	}
}

func checkDomainsEmpty(in *Input, out *checks.Sink) {
	const advice = "use var.cluster_failure_domains when var.failure_domains is empty"

	failures := in.failures(inputs{failureDomains: stringList("a", "b", "c")}, inputs{failureDomains: cty.ListValEmpty(cty.String)})
	if len(failures) > 0 {
		first := failures[0]
		f := found(first.at, first.subject, "%s an empty var.failure_domains, so a MachinePool that lists none gets no instances", first.text())
		out.Report(cure(f, advice, nil))
		return
	}

	for _, sink := range in.sinks() {
		if s := emptyPlacement(in.flows().In(noDomainsMode), sink); s != nil {
			f := found(s.Attribute.NameRange, sink.Address(),
				"%s of %s is empty when var.failure_domains is, so a MachinePool that lists none gets no instances", s.Attribute.Name, sink.Address())
			out.Report(cure(f, advice, nil))
		}
	}
}

// requiredPlacement has, by type, the lists of which one must name a zone or subnet.
// Google and Azure choose by themselves.
var requiredPlacement = map[string][]string{
	"aws_autoscaling_group": {"availability_zones", "vpc_zone_identifier"},
	"aws_eks_node_group":    {"subnet_ids"},
}

// emptyPlacement returns the setting that leaves a group without any zone, or nil.
func emptyPlacement(view *flow.View, sink *flow.Node) *flow.Setting {
	group := view.Node(sink.Address())
	if group.Exists() != flow.Yes {
		return nil
	}

	var empty *flow.Setting
	for _, argument := range requiredPlacement[group.Resource().Type] {
		for _, s := range group.Settings(argument) {
			if s.Value.IsNull() {
				continue
			}
			if n, known := knownLength(s.Value); !known || n > 0 {
				return nil
			}
			if view.Of(s.Taint, failureDomains) != flow.No {
				empty = &s
			}
		}
	}
	return empty
}

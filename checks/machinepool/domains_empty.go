package machinepool

import (
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/flow"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/internal/trial"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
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
	usual := in.trials().usual
	if s.Uncounted(sink.Address()) {
		s = in.withStandIns(s)
		usual = in.withStandIns(usual)
	}
	if p := s.placement(sink); p.empty() && !usual.placement(sink).empty() {
		return &p.Argument
	}
	return nil
}

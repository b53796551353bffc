package machinepool

import (
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/contract"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/internal/trial"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

func poolZeroReplicas() Rule {
	return Rule{
		Meta: model.Meta{
			ID: "pool/zero-replicas", Severity: model.Warning,
			Title: "The pool does not work with 0 replicas",
			Why: "A MachinePool may be scaled to zero, and is healthy then. If the module rejects 0 or keeps a larger minimum, " +
				"the instances go on running.",
			Fix:    "Accept 0, pass it to the size and the minimum of the group, and report an empty pool of that size as healthy.",
			Source: "CAPTF MachinePool role, replicas (input)",
			Fails:  model.Example{Args: lint, Files: awsPool("var.autoscaling.min : var.replicas", "var.autoscaling.min : max(1, var.replicas)")},
		},
		Check: withOrWithoutSink(checkZeroReplicas),
	}
}

func checkZeroReplicas(in *Input, out *model.Sink) {
	t := in.trials()
	s := about(t.all, zeroReplicas)[0]
	if faults := t.faults(s); len(faults) > 0 {
		advice := "give the expression a fallback for a pool without instances, as with try()"
		if faults[0].Cause == trial.Rejected {
			advice = "let the condition accept var.replicas = 0"
		}
		out.Report(cure(s.failed(faults[0]), advice, nil))
		return
	}
	if !in.used(contract.Replicas) {
		return // pool/replicas-unused reports it
	}

	repeated := in.withStandIns(s)
	for _, sink := range in.sinks() {
		if in.boundsOf(sink).unpinned() {
			continue // pool/min-max-pin reports the same arguments
		}
		least, known := in.leastSize(s, sink)
		if !known && isGroup(sink) {
			least, _ = in.leastSize(repeated, sink)
		}
		if least.n > 0 {
			f := s.finding(least.at, sink.Address(), "%s is %d, so %s cannot be scaled to zero", least.name, least.n, sink.Address())
			out.Report(cure(f, "set "+least.name+" to var.replicas while autoscaling is off", nil))
		}
	}

	h := repeated.health()
	// output/health-pending reports that state.
	onlyAtZero := h.unhealthy() && !in.withStandIns(t.usual).health().unhealthy()
	if onlyAtZero && h.state != "pending" {
		f := s.finding(in.healthPlace("healthy", "false"), "output."+contract.Health, "healthy is false, although the pool has all the instances that it should")
		out.Report(cure(f, "compare the number of instances with the desired count, not with 0", nil))
	}
}

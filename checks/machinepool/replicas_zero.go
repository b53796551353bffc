package machinepool

import (
	"github.com/rollout-pin/kubectl-rollout-pin/checks"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/contract"
)

func poolZeroReplicas() Rule {
	return Rule{
		Meta: checks.Meta{
			ID: "pool/zero-replicas", Severity: checks.Warning,
			Title: "The pool does not work with 0 replicas",
			Why: "A MachinePool may be scaled to zero, and is healthy then. If the module rejects 0 or keeps a larger minimum, " +
				"the instances go on running.",
			Fix:    "Accept 0, pass it to the size and the minimum of the group, and report an empty pool of that size as healthy.",
			Source: "CAPTF MachinePool role, replicas (input)",
			Fails:  checks.Example{Args: lint, Files: awsPool("var.autoscaling.min : var.replicas", "var.autoscaling.min : max(1, var.replicas)")},
		},
		Check: withOrWithoutSink(checkZeroReplicas),
	}
}

func checkZeroReplicas(in *Input, out *checks.Sink) {
	t := in.trials()
	s := about(t.all, zeroReplicas)[0]
	if faults := t.faults(s); len(faults) > 0 {
		out.Report(cure(s.failed(faults[0]), "accept 0 replicas", nil))
		return
	}
	if !t.accepts(s) || !in.used(contract.Replicas) {
		return // pool/replicas-unused reports the latter
	}

	for _, sink := range in.sinks() {
		if in.boundsOf(sink).unpinned() {
			continue // pool/min-max-pin reports the same arguments
		}
		if least, ok := in.leastSize(s, sink); ok && least.n > 0 {
			f := s.finding(least.at, sink.Address(), "%s is %d, so %s cannot be scaled to zero", least.name, least.n, sink.Address())
			out.Report(cure(f, "use var.replicas as it is while autoscaling is off", nil))
		}
	}

	// output/health-pending reports that state.
	h := s.health()
	onlyAtZero := h.unhealthy() && !t.usual.health().unhealthy()
	if onlyAtZero && h.state != "pending" {
		f := s.finding(in.healthPlace("healthy", "false"), "output."+contract.Health, "healthy is false, although the pool has all the instances that it should")
		out.Report(cure(f, "compare the number of instances with the desired count, not with 0", nil))
	}
}

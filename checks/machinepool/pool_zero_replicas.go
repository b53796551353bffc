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
			Why: "A MachinePool may be scaled to zero, and the Cluster API Terraform provider (CAPTF) then passes 0 in var.replicas. If the module " +
				"rejects 0 or enforces a larger minimum size, the instances keep running. CAPTF's module contract also says that a pool that is " +
				"scaled to zero is healthy.",
			Fix: "Make every validation and expression accept var.replicas = 0, and pass 0 on to the size and the minimum size of the scaling " +
				"group. In the health output, report a pool without instances as healthy if its desired size is 0.",
			Source: "CAPTF MachinePool role, replicas (input)",
			Fails:  model.Example{Args: lintArgs, Files: awsPool("var.autoscaling.min : var.replicas", "var.autoscaling.min : max(1, var.replicas)")},
		},
		Check: evenWithoutPoolResource(checkZeroReplicas),
	}
}

// checkZeroReplicas evaluates the module with replicas = 0. That must not fail, keep a minimum size or
// be unhealthy.
func checkZeroReplicas(in *Input, out *model.Sink) {
	scenarios := in.scenarios()
	s := scenariosWithTopic(scenarios.all, zeroReplicasTopic)[0]
	if failures := scenarios.failuresForbiddenByContract(s); len(failures) > 0 {
		advice := "give the expression a fallback value for a pool without instances, for example with try()"
		if failures[0].Cause == trial.ConditionFalse {
			advice = "make the condition accept var.replicas = 0"
		}
		out.Report(withAdvice(s.failureFinding(failures[0]), advice))
		return
	}
	if !in.usesInput(contract.Replicas) {
		return // pool/replicas-unused reports it
	}

	// If the count of a group is unknown, its size and health are visible only when it is assumed to
	// exist.
	withAssumedGroup := in.assumingUnknownBlocksExist(s)
	for _, pool := range in.poolResources() {
		if in.boundsOf(pool).lacksRequiredPin() {
			continue // pool/min-max-pin reports the same arguments
		}
		least, known := in.smallestSize(s, pool)
		if !known && isScalingGroup(pool) {
			least, _ = in.smallestSize(withAssumedGroup, pool)
		}
		if least.size > 0 {
			f := s.newFinding(least.at, pool.Address(), "%s is %d, so %s cannot be scaled to zero", least.name, least.size, pool.Address())
			out.Report(withAdvice(f, "set "+least.name+" to var.replicas while autoscaling is off"))
		}
	}

	// Report an unhealthy empty pool only if a typical pool is not unhealthy too.
	h := withAssumedGroup.health()
	onlyAtZero := h.unhealthy() && !in.assumingUnknownBlocksExist(scenarios.typicalPool).health().unhealthy()
	// output/health-pending reports a pending state.
	if onlyAtZero && h.state != "pending" {
		f := s.newFinding(in.healthAttributeRange("healthy", "false"), "output."+contract.Health, "the output health.healthy is false, "+
			"although a pool that is scaled to zero is healthy without any instances")
		out.Report(withAdvice(f, "compute health.healthy by comparing the number of instances with the desired number, not with 0"))
	}
}

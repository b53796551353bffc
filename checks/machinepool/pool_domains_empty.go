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
			Title: "The module fails if the MachinePool lists no failure domains",
			Why: "If a MachinePool has no spec.failureDomains, the Cluster API Terraform provider (CAPTF) passes an empty list in " +
				"var.failure_domains, and the module must choose the zones itself. If the module needs at least one entry in that list, such a " +
				"pool never gets an instance.",
			Fix:    "If var.failure_domains is empty, use var.cluster_failure_domains instead, which lists the failure domains of the whole cluster.",
			Source: "CAPTF MachinePool role, failure_domains (input)",
			Fails:  model.Example{Args: lintArgs, Files: awsPool("length(var.failure_domains) > 0 ? var.failure_domains : var.cluster_failure_domains", "var.failure_domains")},
		},
		Check: evenWithoutPoolResource(checkDomainsEmpty),
	}
}

func checkDomainsEmpty(in *Input, out *model.Sink) {
	const advice = "use var.cluster_failure_domains when var.failure_domains is empty"

	scenarios := in.scenarios()
	s := scenariosWithTopic(scenarios.all, noDomainsTopic)[0]
	if faults := scenarios.failuresForbiddenByContract(s); len(faults) > 0 {
		out.Report(withAdvice(s.failureFinding(faults[0]), advice))
		return
	}

	// The module accepts the empty list. Look for a group without zones, and then for a pool resource
	// whose count is 0.
	for _, pool := range in.poolResources() {
		// Google and Azure choose by themselves.
		if terraformProviderOf(pool) != "aws" {
			continue
		}
		if p := in.emptyPlacement(s, pool); p != nil {
			f := s.newFinding(p.At, pool.Address(), "%s of %s is empty, so the pool gets no instances", p.Path, pool.Address())
			out.Report(withAdvice(f, advice))
		}
	}

	if pool := in.poolEmptiedBy(s); pool != nil {
		out.Report(withAdvice(s.newFinding(pool.Resource().Block.DefRange(), pool.Address(), "%s creates no instances", pool.Address()), advice))
	}
}

// poolEmptiedBy returns the module's only pool resource if it has instances in the typical pool, but
// none in the scenario. Otherwise it returns nil.
func (in *Input) poolEmptiedBy(s *scenario) *flow.Node {
	scenarios := in.scenarios()
	pool := in.onlyPoolResource(scenarios.typicalPool)
	if pool == nil || len(in.poolResources()) != 1 {
		return nil
	}
	if !scenarios.applySucceeds(s) || !s.HasNoInstances(pool.Resource()) {
		return nil
	}
	return pool
}

// emptyPlacement returns the argument that leaves the pool without any zone in a scenario, or nil.
func (in *Input) emptyPlacement(s *scenario, pool *flow.Node) *trial.Argument {
	usual := in.scenarios().typicalPool
	if s.HasUnknownCount(pool.Address()) {
		s = in.assumingUnknownBlocksExist(s)
		usual = in.assumingUnknownBlocksExist(usual)
	}
	if p := s.placementOf(pool); p.empty() && !usual.placementOf(pool).empty() {
		return &p.Argument
	}
	return nil
}

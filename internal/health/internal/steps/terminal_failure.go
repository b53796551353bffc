package steps

import (
	"strings"
	"time"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/health/internal/chain"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/health/internal/tree"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/conditions"
)

// terminalFailure returns the step of a Machine or pool that has status.failureMessage. No controller
// retries after that, so the step is overdue at once. Cluster API never clears the field, so an object
// that works again gets special advice.
func terminalFailure(in *Input, o *tree.Object) (observation, bool) {
	c, failed := conditions.TerminalFailure(o.Object)
	if !failed {
		return observation{}, false
	}

	unmet := Unmet{Step: CreateInstance, Object: o, Condition: c, ReportAs: Blocking, IsTerminalFailure: true}
	_, configFailed := chain.FailureOf(o.BootstrapConfig)
	if configFailed || strings.Contains(c.Message, "referenced resource bootstrap.") {
		unmet.Step = BootstrapData
	}

	links := in.ChainReader().CauseChainOf(responsibleObject(o, unmet.Step), time.Time{})
	switch {
	case chain.RootCauseIsAtLeast(links, chain.ReportsDetails):
		unmet.Causes = links
	case o.Condition("NodeHealthy").True():
		unmet.SpecialCase = HealthyMachineWithOldFailure
	case o == in.Tree.Pool && providerHasRecovered(in):
		unmet.SpecialCase = HealthyPoolWithOldFailure
	}
	return observation{unmet: unmet, limit: alreadyOverdue}, true
}

// providerHasRecovered reports whether a MachinePool is available, and its provider reports no problem.
func providerHasRecovered(in *Input) bool {
	if in.Tree.Infrastructure == nil || in.Tree.Availability != tree.Available {
		return false
	}
	return in.Tree.Infrastructure.HasStatus() && len(in.ChainReader().CauseChainOf(in.Tree.Infrastructure, in.ChainReader().EventRetentionStart())) == 0
}

package steps

import (
	"github.com/rollout-pin/kubectl-rollout-pin/internal/health/internal/limits"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/provider"
)

// failedApply returns an unmet step if the provider of a MachinePool could not apply its Terraform module. The
// instances keep running, so no count shows it, but neither an edit nor a new join token reaches the cloud:
//
//	09:00  The apply of an edit fails. The pool is Stuck.
//	09:05  The user corrects the edit, and the next apply starts. The condition stays False, but the pool is Progressing.
//	09:08  That apply succeeds.
func failedApply(in *Input) []observation {
	group := in.Tree.Infrastructure
	if group == nil {
		return nil
	}
	c := group.AbnormalConditions().WorstApply()
	if c.ApplyState() < provider.ApplyBlocked {
		return nil
	}

	unmet := Unmet{
		Step: CreateInstance, Object: group, Condition: c, Since: c.Changed,
		ReportAs: Blocking, PoolEffect: ProvesPendingWork, SpecialCase: ProviderFailure, explainsPoolStatus: true,
	}
	var limit timeLimit
	switch {
	case group.AbnormalConditions().ShowsRunningApply():
		limit = noLimit // The provider ends the Job at its deadline.
	case c.ApplyState() == provider.ApplyBlocked, in.Clock.StuckAfter > 0:
		limit = after(limits.InfrastructureFault.Duration()) // A missing Secret may come later in the same sync.
	default:
		limit = alreadyOverdue
	}
	return []observation{{unmet: unmet, limit: limit, listedAtOnce: true}}
}

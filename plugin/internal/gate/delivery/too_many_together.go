package delivery

import (
	"fmt"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/approval"
)

var tooManyTogether = model.Meta{
	ID: "rollout/too-many-together", Severity: model.Warning,
	Title:  "The change and the merged changes that still wait may roll too many machines",
	Why:    "A preflight Job applies --max-machines to a whole sync, which includes the merged changes that wait for their time window. Changes that each fit the limit in CI can exceed it together, and no approval clears that. An autoscaled pool counts with its maximum. Merged deletions and scale-downs are not counted, because the manifests no longer show their size.",
	Fix:    "Merge this change after the waiting one has synced, or raise --max-machines in the preflight Job.",
	Source: "our own: Flux and Argo CD apply all waiting commits at once",
	Fails:  waitingPoolExample("--max-machines 5 --now 2030-03-01T00:00:00Z"),
	Passes: waitingPoolExample("--max-machines 5 --now 2030-03-03T00:00:00Z"),
}

// TooManyTogether reports a sync that exceeds the limit with the rollouts that wait, of which there must be one.
func TooManyTogether(waiting []approval.Entry, machines, limit int) model.Finding {
	pools := lists.JoinAtMost(lists.Map(waiting, func(e approval.Entry) string { return e.Subject }), 3)
	f := tooManyTogether.Finding(fmt.Sprintf(
		"this change and the waiting rollout of %s may together replace or delete %d machines, but the limit is %d (maxMachines or --max-machines); a preflight Job with that limit will then block the sync",
		pools, machines, limit))
	f.Subject, f.Position = waiting[0].Subject, waiting[0].Position
	return *f
}

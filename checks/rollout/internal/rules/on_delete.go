package rules

import (
	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/internal/compare"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/internal/sample"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/poolspec"
)

var onDelete = Rule{Meta: model.Meta{
	ID: "rollout/on-delete", Severity: model.Info, NeedsBase: true,
	Title:  "Machines are replaced only when someone deletes them",
	Why:    "With the strategy OnDelete, the pool's controller does not replace machines by itself. The change is accepted, but each machine keeps its old configuration until you delete its Machine object.",
	Fix:    "Save the local data of the pool's Machines, and delete them one at a time, each only when the previous one's replacement is ready. Alternatively, change the pool's strategy to RollingUpdate.",
	Source: "Cluster API: MachineDeployment strategies; the Talos control plane provider",
	Fails:  sample.Update([]string{sample.Workers{Version: "v1.32.4", Spec: onDeleteStrategy}.YAML()}, []string{sample.Workers{Spec: onDeleteStrategy}.YAML()}),
	Passes: sample.Update([]string{sample.Workers{Version: "v1.32.4"}.YAML()}, []string{sample.Workers{}.YAML()}),
}, Check: eachPool(func(change *compare.Change, p compare.Pool, out *model.Sink) {
	if p.Rolls != compare.Yes || p.How != compare.OnDelete {
		return
	}
	f := p.Finding(p.Entry(), "the machines of "+p.Title()+" would keep their old configuration until you delete them, because the pool has the strategy OnDelete")
	if p.HasMembers() { // The rule's own fix is for workers.
		f = withAdvice(f, poolspec.OnDeleteAdviceForMembers)
	}
	out.Report(f)
})}

const onDeleteStrategy = "rollout: {strategy: {type: OnDelete}}"

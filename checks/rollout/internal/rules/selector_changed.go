package rules

import (
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/engine"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/internal/compare"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/internal/sample"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

var selectorChanged = Rule{Meta: model.Meta{
	ID: "rollout/selector-changed", Severity: model.Warning, NeedsBase: true,
	Title: "The new selector does not match the existing machines",
	Why: "Cluster API copies a MachineDeployment's new selector to its MachineSets immediately, but the existing Machines keep their old labels. " +
		"The MachineSet then finds none of its Machines, and creates a full set of new ones. The old machines keep running, and no MachineSet manages them any more. The gate therefore stops the change until you approve it.",
	Fix:    "Keep spec.selector as it was, and add new labels only to spec.template. Alternatively, create a new MachineDeployment, and delete the old one when the new nodes are ready.",
	Source: "the controllers of MachineDeployments and MachineSets, Cluster API " + compare.ClusterAPI,
	Fails:  sample.Update([]string{exampleWithSelector("b")}, []string{exampleWithSelector("a")}),
	Passes: sample.Update([]string{exampleWithSelector("a")}, []string{exampleWithSelector("a")}),
}, Check: eachStandalonePool(func(change *compare.Change, p compare.Pool, out *model.Sink) {
	if p.Kind != model.MachineDeploymentKind.Kind || p.Rolls == compare.Refused {
		return
	}
	orphansMachines, err := engine.MachineDeployments{}.Strands(change.Before.Content(p.Old), change.After.Content(p.Object))
	if err == nil && orphansMachines {
		out.Report(p.Finding(p.Object.Get("spec", "selector"), "the new selector does not match the existing Machines of "+p.Title()+", so Cluster API would create new Machines and leave the old Machines running unmanaged"))
	}
})}

func exampleWithSelector(pool string) string {
	return strings.NewReplacer("  selector: {}\n", "  selector: {matchLabels: {pool: "+pool+"}}\n", "  template:\n", "  template:\n    metadata: {labels: {pool: "+pool+"}}\n").Replace(sample.Workers{}.YAML())
}

package manifest

import (
	"cmp"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/poolspec"
)

func replicasUserEdit() model.Rule[*Input] {
	return model.Rule[*Input]{
		Meta: model.Meta{
			ID: "machinepool/replicas-user-edit", Severity: model.Info, NeedsBase: true,
			Title: "The change edits spec.replicas of an autoscaled MachinePool",
			Why: "While autoscaling is on, the cloud's scaling group decides the number of instances. The Cluster API Terraform provider (CAPTF) " +
				"overwrites spec.replicas of the MachinePool with the number that it observes in the cloud. Your edit of spec.replicas therefore " +
				"does not last, and does not scale the pool.",
			Fix:    "To resize the pool, change its min-size and max-size annotations instead, or scale the scaling group directly in the cloud.",
			Source: "CAPTF MachinePool role, Write-back",
			Fails:  updateExample(replicasUserEditExample, "replicas: 3", "replicas: 4"),
			Passes: updateExample(replicasUserEditExample, `"5"`, `"7"`),
		},
		Check: checkReplicasUserEdit,
	}
}

func checkReplicasUserEdit(in *Input, out *model.Sink) {
	for _, p := range in.indexed().pools {
		if p.declaredIn != inMachinePool || p.usesOtherProvider() || !p.replicas.Exists() || !p.autoscaling().enabled {
			continue
		}
		old := in.baseObject(p.object)
		if old == nil {
			continue
		}
		before := poolspec.SizeOf(old).Replicas.Text()
		if before == p.replicas.Text() {
			continue
		}
		out.Report(p.newFinding(p.replicas, "spec.replicas changes from %s to %s, but the edit does not scale the pool while autoscaling is on. "+
			"The Cluster API Terraform provider overwrites the field with the size of the cloud's scaling group", cmp.Or(before, "unset"), p.replicas.Text()))
	}
}

const replicasUserEditExample = autoscaledExample + `spec:
  clusterName: prod
  replicas: 3
`

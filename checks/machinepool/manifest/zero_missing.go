package manifest

import "github.com/rollout-pin/kubectl-rollout-pin/internal/model"

func zeroMissing() model.Rule[*Input] {
	return model.Rule[*Input]{
		Meta: model.Meta{
			ID: "machinepool/zero-missing", Severity: model.Warning,
			Title: "A pool is scaled to zero, but its TerraformMachinePool does not report 0 replicas",
			Why: "The Cluster API Terraform provider (CAPTF) copies the replicas output of the pool's Terraform module to status.replicas of the " +
				"TerraformMachinePool. If that field is missing, Cluster API keeps the previous number of replicas. Scaling to zero therefore " +
				"completes only if the module explicitly reports 0.",
			Fix:    "Change the replicas output of the pool's Terraform module so that it is 0, not null, when the pool has no instances.",
			Source: "CAPTF MachinePool role, replicas (output)",
			Fails:  createExample("pool.yaml", zeroMissingExample),
			Passes: createExample("pool.yaml", zeroMissingExample, "provisioned: true", "provisioned: true\n  replicas: 0"),
		},
		Check: checkZeroMissing,
	}
}

func checkZeroMissing(in *Input, out *model.Sink) {
	for _, g := range in.indexed().groups {
		owner := g.owner(in)
		if owner == nil || !g.hasStatus() || g.object.Get("status", "replicas").Exists() {
			continue
		}
		if desired, ok := owner.replicas.Int(); !ok || desired != 0 {
			continue
		}
		f := g.newFinding(g.object.Get("status"), "MachinePool %s is scaled to 0, but its TerraformMachinePool has no status.replicas, "+
			"so Cluster API keeps the old number and the scale-down never completes. Make the replicas output of the Terraform module 0 instead of null", owner.object.Name)
		f.Related = []model.Related{{Subject: "MachinePool/" + owner.object.Name, Position: owner.object.At(owner.replicas)}}
		out.Report(f)
	}
}

const zeroMissingExample = poolExample + `spec:
  clusterName: prod
  replicas: 0
  template:
    spec:
      clusterName: prod
      infrastructureRef:
        apiGroup: infrastructure.cluster.x-k8s.io
        kind: TerraformMachinePool
        name: workers
` + bootstrapExample + `---
` + groupExample + `status:
  initialization:
    provisioned: true
`

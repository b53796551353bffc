package manifest

import (
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wellknown"
)

func clusterAutoscaler() model.Rule[*Input] {
	return model.Rule[*Input]{
		Meta: model.Meta{
			ID: "machinepool/cluster-autoscaler", Severity: model.Info,
			Title: "Autoscaling annotations mean native scaling on a TerraformMachinePool",
			Why: "The annotations are those of the Kubernetes cluster autoscaler, but its clusterapi provider needs MachinePool Machines, which " +
				"these pools do not have. Here they switch the scaling policy of the cloud group on, and replicas that another autoscaler " +
				"writes would be overwritten.",
			Fix:    "Exclude the pool from the cluster autoscaler.",
			Source: "CAPTF MachinePool role, autoscaling (input)",
			Fails:  createExample("pool.yaml", clusterAutoscalerExample),
			Passes: createExample("pool.yaml", clusterAutoscalerExample, "TerraformMachinePool", "DockerMachinePool"),
		},
		Check: eachPool(checkClusterAutoscaler),
	}
}

// checkClusterAutoscaler is silent about a topology entry whose class is not in
// the input: its infrastructure is not known.
func checkClusterAutoscaler(p *pool, out *model.Sink) {
	if p.declaredIn == inClass || p.infraKind == "" || p.usesOtherProvider() || !p.autoscaling().enabled {
		return
	}
	out.Report(p.newFinding(p.annotationLocation(wellknown.AutoscalerMinSizeAnnotation), "the autoscaling annotations switch native scaling of the group on; the clusterapi provider of the cluster autoscaler must not drive the same pool"))
}

const clusterAutoscalerExample = autoscaledExample + `spec:
  clusterName: prod
  template:
    spec:
      clusterName: prod
      infrastructureRef:
        apiGroup: infrastructure.cluster.x-k8s.io
        kind: TerraformMachinePool
        name: workers
`

package manifest

import (
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wellknown"
)

func clusterAutoscaler() model.Rule[*Input] {
	return model.Rule[*Input]{
		Meta: model.Meta{
			ID: "machinepool/cluster-autoscaler", Severity: model.Info,
			Title: "Autoscaler annotations turn on the cloud's own autoscaling for a TerraformMachinePool",
			Why: "The min-size and max-size annotations normally configure the Kubernetes Cluster Autoscaler. Its clusterapi provider needs a " +
				"Machine for each instance, and the pools of the Cluster API Terraform provider (CAPTF) have no Machines. For these pools, the " +
				"annotations turn on the autoscaling of the cloud's scaling group instead. CAPTF then overwrites any number of replicas that " +
				"another autoscaler sets on the MachinePool.",
			Fix: "If you run the Kubernetes Cluster Autoscaler with the clusterapi provider, exclude this pool from it. Otherwise no action is " +
				"needed.",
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
	out.Report(p.newFinding(p.annotationLocation(wellknown.AutoscalerMinSizeAnnotation),
		"on a TerraformMachinePool, the autoscaler annotations turn on the cloud's own autoscaling. "+
			"If you also run the Kubernetes Cluster Autoscaler with its clusterapi provider, exclude this pool from it"))
}

const clusterAutoscalerExample = autoscaledExample + `spec:
  clusterName: prod
` + templateExample

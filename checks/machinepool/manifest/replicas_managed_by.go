package manifest

import (
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/poolspec"
)

func replicasManagedBy() model.Rule[*Input] {
	return model.Rule[*Input]{
		Meta: model.Meta{
			ID: "machinepool/replicas-managed-by", Severity: model.Warning,
			Title: "Another controller owns the replicas of an autoscaled machine pool",
			Why: "For an autoscaled pool, the Cluster API Terraform provider (CAPTF) sets the annotation cluster.x-k8s.io/replicas-managed-by to " +
				"captf, to show that CAPTF manages spec.replicas. If the annotation has any other value except \"false\", even an empty one, " +
				"CAPTF assumes that another controller manages the replicas, and changes neither the annotation nor spec.replicas. " +
				"spec.replicas can then differ from the number of instances that the cloud's autoscaler runs.",
			Fix:    "Remove the annotation cluster.x-k8s.io/replicas-managed-by from the pool, once you are sure that no other autoscaler manages it. CAPTF sets the annotation itself.",
			Source: "CAPTF MachinePool role, Write-back",
			Fails:  createExample("pool.yaml", replicasManagedByExample),
			Passes: createExample("pool.yaml", replicasManagedByExample, "keda", "captf"),
		},
		Check: eachPool(checkReplicasManagedBy),
	}
}

func checkReplicasManagedBy(p *pool, out *model.Sink) {
	claim := p.annotation(poolspec.ReplicasManagedBy)
	if p.declaredIn == inClass || p.usesOtherProvider() || !claim.Present() || !p.autoscaling().enabled {
		return
	}
	if claim.Text() == "false" || claim.Text() == "captf" {
		return
	}
	f := p.newFinding(p.annotationLocation(poolspec.ReplicasManagedBy), "the annotation %s is %q, so the Cluster API Terraform provider leaves spec.replicas to another controller. "+
		"spec.replicas can then differ from the number of instances that the cloud's autoscaler runs",
		poolspec.ReplicasManagedBy, claim.Text())
	f.Fix = &model.Fix{Description: "if no other autoscaler manages the pool, remove the annotation, so that the provider keeps spec.replicas equal to the size of the scaling group"}
	out.Report(f)
}

const replicasManagedByExample = autoscaledExample + `    cluster.x-k8s.io/replicas-managed-by: keda
spec:
  clusterName: prod
` + templateExample

package manifest

import "github.com/rollout-pin/kubectl-rollout-pin/internal/model"

func replicasManagedBy() model.Rule[*Input] {
	return model.Rule[*Input]{
		Meta: model.Meta{
			ID: "machinepool/replicas-managed-by", Severity: model.Warning,
			Title: "Another controller owns the replicas of an autoscaled machine pool",
			Why: "The provider claims cluster.x-k8s.io/replicas-managed-by with the value captf. Any other value, except the literal false, " +
				"counts as a claim of another controller, the empty string too: the provider then leaves the annotation and the claim alone.",
			Fix:    "Remove the annotation; the provider sets it itself.",
			Source: "CAPTF MachinePool role, Write-back",
			Fails:  createExample("pool.yaml", replicasManagedByExample),
			Passes: createExample("pool.yaml", replicasManagedByExample, "keda", "captf"),
		},
		Check: eachPool(checkReplicasManagedBy),
	}
}

func checkReplicasManagedBy(p *pool, out *model.Sink) {
	claim := p.annotation(managedByAnnotation)
	if p.declaredIn == inClass || p.usesOtherProvider() || !claim.Present() || !p.autoscaling().enabled {
		return
	}
	if claim.Text() == "false" || claim.Text() == "captf" {
		return
	}
	f := p.newFinding(p.annotationLocation(managedByAnnotation), "%s is %q: another controller owns the count of this autoscaled pool and the provider leaves it alone; any value but the literal false counts, the empty string too",
		managedByAnnotation, claim.Text())
	f.Fix = &model.Fix{Description: "remove the annotation; the provider sets it to captf itself"}
	out.Report(f)
}

const replicasManagedByExample = autoscaledExample + `    cluster.x-k8s.io/replicas-managed-by: keda
spec:
  clusterName: prod
`

package manifest

import (
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wellknown"
)

func autoscalingAnnotations() model.Rule[*Input] {
	return model.Rule[*Input]{
		Meta: model.Meta{
			ID: "machinepool/autoscaling-annotations", Severity: model.Error, Assumes: model.AssumesTables, IfStanding: model.WarnsUnlessWorse,
			Title: "A machine pool's autoscaling annotations are invalid",
			Why: "The Cluster API Terraform provider (CAPTF) turns on the cloud's autoscaling for a MachinePool only if the min-size and max-size " +
				"annotations are both set to integers with 0 <= min <= max. Otherwise the pool keeps a fixed size. The mistake is easy to miss, " +
				"because the pool stays ready and only its AutoscalingActive condition is False, with the reason AutoscalingAnnotationsInvalid. " +
				"The Cluster API webhook does not catch most of these mistakes. For example, it accepts a minimum above the maximum.",
			Fix: "Set the annotations cluster.x-k8s.io/cluster-api-autoscaler-node-group-min-size and " +
				"cluster.x-k8s.io/cluster-api-autoscaler-node-group-max-size to quoted integers with 0 <= min <= max, or remove both annotations.",
			Source: "CAPTF MachinePool role, autoscaling (input)",
			CEL:    celInvalidSizeRange,
			Fails:  createExample("pool.yaml", autoscalingAnnotationsExample),
			Passes: createExample("pool.yaml", autoscalingAnnotationsExample, `"6"`, `"0"`),
		},
		Check: eachPool(checkAutoscalingAnnotations),
	}
}

func checkAutoscalingAnnotations(p *pool, out *model.Sink) {
	scaling := p.autoscaling()
	if scaling.problem == "" {
		return
	}
	inheritsBothSizes := p.declaredIn == inTopology && !p.ownAnnotation(wellknown.AutoscalerMinSizeAnnotation).Present() && !p.ownAnnotation(wellknown.AutoscalerMaxSizeAnnotation).Present()
	if inheritsBothSizes {
		return // The finding is reported on the ClusterClass.
	}
	f := p.newFinding(scaling.location, "autoscaling stays off, because the autoscaler annotations are invalid (%s). "+
		"The Cluster API Terraform provider keeps the pool at a fixed size, and sets the condition AutoscalingActive to False with the reason "+
		"AutoscalingAnnotationsInvalid", scaling.problem)
	f.Fix = &model.Fix{Description: "set " + wellknown.AutoscalerMinSizeAnnotation + " and " + wellknown.AutoscalerMaxSizeAnnotation + " to quoted integers with 0 <= min <= max, or remove both"}
	out.Report(f)
}

const autoscalingAnnotationsExample = poolExample + `  annotations:
    cluster.x-k8s.io/cluster-api-autoscaler-node-group-min-size: "6"
    cluster.x-k8s.io/cluster-api-autoscaler-node-group-max-size: "5"
spec:
  clusterName: prod
` + templateExample

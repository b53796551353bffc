package manifest

import (
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wellknown"
)

func autoscalingAnnotations() model.Rule[*Input] {
	return model.Rule[*Input]{
		Meta: model.Meta{
			ID: "machinepool/autoscaling-annotations", Severity: model.Error,
			Title: "A machine pool's autoscaling annotations are invalid",
			Why: "Native autoscaling needs both size annotations, as integers with 0 <= min <= max. Otherwise the pool stays at a fixed size with " +
				"AutoscalingActive=False/AutoscalingAnnotationsInvalid, which is easy to miss because the pool remains ready. The Cluster API " +
				"webhook rejects an unparsable value only when replicas is unset and both annotations exist, and it accepts a minimum above the " +
				"maximum.",
			Fix:    "Set both annotations to integers with 0 <= min <= max, or remove both.",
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
	f := p.newFinding(scaling.location, "autoscaling stays off: %s; the controller falls back to enabled=false with AutoscalingActive=False/AutoscalingAnnotationsInvalid, "+
		"and the Cluster API webhook does not catch it in general: it rejects only an unreadable value, with replicas not set and both annotations there", scaling.problem)
	f.Fix = &model.Fix{Description: "set " + wellknown.AutoscalerMinSizeAnnotation + " and " + wellknown.AutoscalerMaxSizeAnnotation + " to integers with 0 <= min <= max, or remove both"}
	out.Report(f)
}

const autoscalingAnnotationsExample = poolExample + `  annotations:
    cluster.x-k8s.io/cluster-api-autoscaler-node-group-min-size: "6"
    cluster.x-k8s.io/cluster-api-autoscaler-node-group-max-size: "5"
spec:
  clusterName: prod
`

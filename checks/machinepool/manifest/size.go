package manifest

import (
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wellknown"
)

func sizeRule() model.Rule[*Input] {
	return model.Rule[*Input]{
		Meta: model.Meta{
			ID: "machinepool/size", Severity: model.Warning,
			Title: "The machine pool is too large",
			Why: "A pool reports its instances in a list of at most 10000 provider IDs, so a larger pool can never report itself. The documented " +
				"practical size is 2000 instances; status.instances keeps only 1000 entries.",
			Fix:    "Split the pool.",
			Source: "CAPTF MachinePool role, instances (output)",
			Fails:  createExample("pool.yaml", sizeExample),
			Passes: createExample("pool.yaml", sizeExample, "2001", "2000"),
		},
		Check: eachPool(checkSize),
	}
}

const (
	practicalSize = 2000
	largestSize   = 10000
)

func checkSize(p *pool, out *model.Sink) {
	count, at, sizeName := 0, model.Value{}, "replicas"
	if n, ok := p.replicas.Int(); ok {
		count, at = n, p.replicas
	}
	if v := p.annotation(wellknown.AutoscalerMaxSizeAnnotation); v.Present() {
		if n, err := parseSize(v); err == nil && n > count {
			count, at, sizeName = n, p.annotationLocation(wellknown.AutoscalerMaxSizeAnnotation), "the autoscaling maximum"
		}
	}
	switch {
	case count > largestSize:
		f := p.newFinding(at, "%s is %d, but providerIDList is limited to %d instances", sizeName, count, largestSize)
		f.Severity = model.Error
		out.Report(f)
	case count > practicalSize:
		out.Report(p.newFinding(at, "%s is %d, above the documented practical size of %d instances; status.instances keeps 1000 entries", sizeName, count, practicalSize))
	}
}

const sizeExample = poolExample + `spec:
  clusterName: prod
  replicas: 2001
`

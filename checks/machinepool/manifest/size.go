package manifest

import (
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wellknown"
)

func sizeRule() model.Rule[*Input] {
	return model.Rule[*Input]{
		Meta: model.Meta{
			ID: "machinepool/size", Severity: model.Warning, Assumes: model.AssumesTables, IfStanding: model.WarnsUnlessWorse,
			Title: "The machine pool is too large",
			Why: "A pool lists its instances in providerIDList, which can have at most 10000 entries. A larger pool cannot report all its " +
				"instances to Cluster API, so that size is an error. The Cluster API Terraform provider (CAPTF) documents 2000 instances as the " +
				"practical limit, and lists only 1000 instances in status.instances. A size above 2000 is therefore a warning.",
			Fix:    "Split the pool into several MachinePools of at most 2000 instances each.",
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
		f := p.newFinding(at, "%s is %d, but a pool can list at most %d instances in providerIDList, so split the pool into smaller ones", sizeName, count, largestSize)
		f.Severity = model.Error
		out.Report(f)
	case count > practicalSize:
		out.Report(p.newFinding(at, "%s is %d, but the Cluster API Terraform provider documents %d instances as the practical limit for one pool, "+
			"so consider splitting the pool", sizeName, count, practicalSize))
	}
}

const sizeExample = poolExample + `spec:
  clusterName: prod
  replicas: 2001
` + templateExample

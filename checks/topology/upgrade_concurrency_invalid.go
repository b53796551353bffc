package topology

import (
	"strconv"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wellknown"
)

var concurrencyInvalid = Rule{Meta: model.Meta{
	ID: "topology/upgrade-concurrency-invalid", Severity: model.Error, Assumes: model.AssumesTables, RefusedBy: model.RefusedByTopology,
	Title:  "The annotation upgrade-concurrency is not a positive integer",
	Why:    "The annotation " + wellknown.UpgradeConcurrencyAnnotation + " sets how many worker pools Cluster API upgrades at a time. Cluster API's webhook refuses the Cluster unless the value is a whole number of at least 1.",
	Fix:    "Set the annotation to a number in quotes, such as \"2\", or remove the annotation.",
	Source: "API types and webhooks of Cluster API",
	Fails:  createExample(cluster("v1.32.1", "md-0").withAnnotations(wellknown.UpgradeConcurrencyAnnotation + `: "0"`)),
	Passes: createExample(cluster("v1.32.1", "md-0").withAnnotations(wellknown.UpgradeConcurrencyAnnotation + `: "2"`)),
}, Check: func(c *Change, out *model.Sink) {
	v := c.New.Get("metadata", "annotations", wellknown.UpgradeConcurrencyAnnotation)
	if !v.Present() || v.Ambiguous() {
		return
	}
	if n, err := strconv.Atoi(v.Text()); err == nil && n >= 1 {
		return
	}
	f := c.newFinding(v, "the annotation %s must be a whole number of at least 1, not %s", wellknown.UpgradeConcurrencyAnnotation, quoted(v))
	out.Report(withAdvice(f, "set a number such as \"1\", or remove the annotation"))
}}

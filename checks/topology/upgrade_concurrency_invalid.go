package topology

import (
	"strconv"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

var concurrencyInvalid = Rule{Meta: model.Meta{
	ID: "topology/upgrade-concurrency-invalid", Severity: model.Error,
	Title:  "upgrade-concurrency is not a positive integer",
	Why:    "The webhook refuses a value of " + concurrencyAnnotation + " that is not a whole number of at least 1.",
	Fix:    "Set a whole number of at least 1 in quotes, or remove the annotation.",
	Source: "API types and webhooks of Cluster API",
	Fails:  createExample(cluster("v1.32.1", "md-0").withAnnotations(concurrencyAnnotation + `: "0"`)),
	Passes: createExample(cluster("v1.32.1", "md-0").withAnnotations(concurrencyAnnotation + `: "2"`)),
}, Check: func(c *Change, out *model.Sink) {
	v := c.New.Get("metadata", "annotations", concurrencyAnnotation)
	if !v.Present() || v.Ambiguous() {
		return
	}
	if n, err := strconv.Atoi(v.Text()); err == nil && n >= 1 {
		return
	}
	f := c.newFinding(v, "the annotation %s must be a whole number of at least 1, not %s", concurrencyAnnotation, quoted(v))
	out.Report(withAdvice(f, "set a number such as \"1\", or remove the annotation"))
}}

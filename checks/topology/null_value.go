package topology

import "github.com/rollout-pin/kubectl-rollout-pin/internal/model"

var pinNull = Rule{Meta: model.Meta{
	ID: "pin/null-value", Severity: model.Info,
	Title:  "A pin is null",
	Why:    "The API server treats null as absent, which a reader may not expect: the pool is not pinned, and a pin that it had is removed.",
	Fix:    "Remove the key.",
	Source: "API types and webhooks of Cluster API",
	Fails:  createExample(cluster("v1.34.0", "md-0@null")),
	Passes: createExample(cluster("v1.34.0", "md-0")),
}, Check: eachPool(func(c *Change, p *Pool, out *model.Sink) {
	if c.Profile == Released {
		return
	}
	if p.New != nil && p.New.pin.Null() {
		out.Report(withAdvice(c.pinFinding(p, "the pin of %s is null, which counts as absent", p), "remove the key"))
	}
})}

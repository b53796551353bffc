package topology

import (
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wellknown"
)

var pinNotImplemented = Rule{Meta: model.Meta{
	ID: "pin/not-implemented", Severity: model.Warning,
	Title: "Cluster API accepts a pin but ignores it",
	Why: "v1.15.0-rc.0 has the version field of workers and validates it, but its controller does not read it: the verdict upgrades a pinned pool with its Cluster. " +
		"All of v1.15 counts like that candidate until a release is shown to hold pins.",
	Fix:    "Hold the pool with the annotation " + wellknown.DeferUpgradeAnnotation + " instead.",
	Source: "Cluster API migration guide v1.14 to v1.15, at 0d4c4611; release notes of v1.15.0-rc.0",
	Fails:  updateExample(cluster("v1.32.1", "md-0@v1.31.4"), cluster("v1.31.4", "md-0@v1.31.4"), coreProviderYAML("v1.15.0-rc.0")),
	Passes: updateExample(cluster("v1.32.1", "md-0"), cluster("v1.31.4", "md-0"), coreProviderYAML("v1.15.0-rc.0")),
}, Check: func(c *Change, out *model.Sink) {
	for _, p := range c.Pools {
		if effect, reason := c.effectOfPin(p); effect == pinIgnored {
			out.Report(withAdvice(c.pinFinding(p, "%s: %s follows the topology version despite its pin", reason, p), "%s", c.pinAlternativeAdvice(p)))
		}
	}
}}

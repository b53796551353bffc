package topology

import (
	"fmt"
	"strconv"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

var unmanaged = model.ExampleObject("cluster.x-k8s.io/v1beta2", "Cluster", "prod", `  resourceVersion: "4711"
spec:
  paused: false
`)

var topologyAdded = Rule{Meta: model.Meta{
	ID: "topology/added-to-existing", Severity: model.Error,
	Title:  "A topology is added to an existing Cluster",
	Why:    "The webhook refuses it. With the annotation " + skipClassAnnotation + " it accepts the update and skips all version checks.",
	Fix:    "Create the Cluster with its topology, or adopt it on purpose with the annotation and check the versions by hand.",
	Source: "webhook of Cluster API",
	Fails:  example(sampleArgs, []string{cluster("v1.32.1", "md-0").manifest()}, unmanaged),
	Passes: update(cluster("v1.32.1", "md-0"), cluster("v1.31.4", "md-0")),
}, Check: func(c *Change, out *model.Sink) {
	if !c.adopted {
		return
	}
	f := c.find(c.New.topology, "a topology cannot be added to an existing Cluster")
	if _, ok := c.New.annotation(skipClassAnnotation); ok {
		f = c.find(c.New.topology, "the annotation %s lets the topology be added to an existing Cluster, which skips all version checks", skipClassAnnotation)
		f.Severity = model.Warning
		out.Skip(c.lacks(noStability, "compare the versions of the running objects with the topology by hand",
			"the Cluster had no topology, so there is nothing to compare the new one with"))
	}
	out.Report(f)
}}

var topologyRemoved = Rule{Meta: model.Meta{
	ID: "topology/removed-from-existing", Severity: model.Error,
	Title:  "The topology is removed from a Cluster",
	Why:    "The webhook refuses to turn a managed Cluster into an unmanaged one.",
	Fix:    "Keep spec.topology.",
	Source: "webhook of Cluster API main",
	Fails:  example(sampleArgs, []string{unmanaged}, cluster("v1.31.4", "md-0").persisted()),
	Passes: update(cluster("v1.31.4", "md-0"), cluster("v1.31.4", "md-0")),
}, Check: func(c *Change, out *model.Sink) {
	if c.dropped {
		out.Report(fix(c.find(c.New.Get("spec"), "spec.topology cannot be removed from an existing Cluster"), "keep spec.topology"))
	}
}}

var gateOff = Rule{Meta: model.Meta{
	ID: "topology/gate-off", Severity: model.Error,
	Title:  "The ClusterTopology feature gate is disabled",
	Why:    "With the feature gate ClusterTopology off, which is its default, the webhook refuses every Cluster with a topology.",
	Fix:    "Enable the feature gate in the controllers, or do not use spec.topology.",
	Source: "webhooks and topology controller of Cluster API",
	Fails:  example(createArgs+" --feature-gates ClusterTopology=false", []string{cluster("v1.32.1").manifest()}),
	Passes: example(createArgs+" --feature-gates ClusterTopology=true", []string{cluster("v1.32.1").manifest()}),
}, Check: func(c *Change, out *model.Sink) {
	if c.Gates.off(TopologyGate) {
		out.Report(fix(c.find(c.New.topology, "spec.topology is refused while the feature gate %s is off", TopologyGate), "enable the feature gate in the controllers"))
	}
}}

var concurrencyInvalid = Rule{Meta: model.Meta{
	ID: "topology/upgrade-concurrency-invalid", Severity: model.Error,
	Title:  "upgrade-concurrency is not a positive integer",
	Why:    "The webhook refuses a value of " + concurrencyAnnotation + " that is not a whole number of at least 1.",
	Fix:    "Set a whole number of at least 1 in quotes, or remove the annotation.",
	Source: "API types and webhooks of Cluster API",
	Fails:  creation(cluster("v1.32.1", "md-0").annotated(concurrencyAnnotation + `: "0"`)),
	Passes: creation(cluster("v1.32.1", "md-0").annotated(concurrencyAnnotation + `: "2"`)),
}, Check: func(c *Change, out *model.Sink) {
	v := c.New.Get("metadata", "annotations", concurrencyAnnotation)
	if !v.Present() || v.Ambiguous() {
		return
	}
	if n, err := strconv.Atoi(v.Text()); err == nil && n >= 1 {
		return
	}
	f := c.find(v, "the annotation %s must be a whole number of at least 1, not %s", concurrencyAnnotation, quoted(v))
	out.Report(fix(f, "set a number such as \"1\", or remove the annotation"))
}}

var poolNameInvalid = Rule{Meta: model.Meta{
	ID: "topology/pool-name-invalid", Severity: model.Error,
	Title:  "A pool name is missing or duplicated",
	Why:    "Entries are matched by name within their list. The API server refuses an entry without a name and a second one of the same name.",
	Fix:    "Give every entry in the list a unique name.",
	Source: "API types and webhooks of Cluster API",
	Fails:  creation(cluster("v1.32.1", "md-0", "md-0")),
	Passes: creation(cluster("v1.32.1", "md-0", "md-1")),
}, Check: func(c *Change, out *model.Sink) {
	seen := map[entryKey]*Entry{}
	for i, e := range c.New.entries {
		first := seen[e.key()]
		if e.name != "" && first == nil {
			seen[e.key()] = e
			continue
		}
		out.Report(c.misnamed(e, first, i))
	}
}}

func (c *Change) misnamed(e, first *Entry, order int) model.Finding {
	v := e.Get("name")
	f := c.find(v, "an entry of %ss has no name", e.lane)
	f.Subject, f.Order = fmt.Sprintf("%s[%d]", e.lane, e.index), order
	if !v.Present() {
		f.Position = c.New.At(e.Value)
	}
	if first != nil {
		f.Message = fmt.Sprintf("%s/%s appears twice in its list", e.lane, e.name)
		f.Related = []model.Related{{Position: c.New.At(first.Get("name")), Message: "the first one"}}
	}
	return fix(f, "give every entry a unique name")
}

package topology

import (
	"fmt"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

var poolNameInvalid = Rule{Meta: model.Meta{
	ID: "topology/pool-name-invalid", Severity: model.Error, Assumes: model.AssumesTables, RefusedBy: model.RefusedByTopology,
	Title:  "A pool name is missing or duplicated",
	Why:    "Cluster API identifies each pool in spec.topology.workers by its name. The API server refuses a Cluster in which a pool has no name, or in which two pools of the same list have the same name.",
	Fix:    "Give every entry of machineDeployments, and every entry of machinePools, a name that is unique in its list.",
	Source: "API types and webhooks of Cluster API",
	Fails:  createExample(cluster("v1.32.1", "md-0", "md-0")),
	Passes: createExample(cluster("v1.32.1", "md-0", "md-1")),
}, Check: func(c *Change, out *model.Sink) {
	seen := map[entryKey]*Entry{}
	for i, e := range c.New.entries {
		first := seen[e.key()]
		if e.name != "" && first == nil {
			seen[e.key()] = e
			continue
		}
		out.Report(c.invalidNameFinding(e, first, i))
	}
}}

func (c *Change) invalidNameFinding(e, first *Entry, order int) model.Finding {
	v := e.Get("name")
	f := c.newFinding(v, "a %s in spec.topology.workers has no name", e.kind)
	f.Subject = fmt.Sprintf("%s[%d]", e.kind, e.index)
	f.Order = order
	if !v.Present() {
		f.Position = c.New.At(e.Value)
	}
	if first != nil {
		f.Message = fmt.Sprintf("%s/%s appears twice in spec.topology.workers", e.kind, e.name)
		f.Related = []model.Related{{Position: c.New.At(first.Get("name")), Message: "the first entry with this name"}}
	}
	return withAdvice(f, "give every entry a unique name")
}

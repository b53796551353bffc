package topology

import (
	"fmt"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

var poolNameInvalid = Rule{Meta: model.Meta{
	ID: "topology/pool-name-invalid", Severity: model.Error,
	Title:  "A pool name is missing or duplicated",
	Why:    "Entries are matched by name within their list. The API server refuses an entry without a name and a second one of the same name.",
	Fix:    "Give every entry in the list a unique name.",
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
	f := c.newFinding(v, "an entry of %ss has no name", e.kind)
	f.Subject = fmt.Sprintf("%s[%d]", e.kind, e.index)
	f.Order = order
	if !v.Present() {
		f.Position = c.New.At(e.Value)
	}
	if first != nil {
		f.Message = fmt.Sprintf("%s/%s appears twice in its list", e.kind, e.name)
		f.Related = []model.Related{{Position: c.New.At(first.Get("name")), Message: "the first one"}}
	}
	return withAdvice(f, "give every entry a unique name")
}

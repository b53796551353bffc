package hazards

import (
	"fmt"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

var nameTooLong = model.Rule[*nodepool.Pool]{Meta: model.Meta{
	ID: "nodepool/name-too-long", Severity: model.Warning,
	Title:  "The pool's name is too long for a label value",
	Why:    "The name becomes a label value on nodes and ConfigMaps, and through the MachineDeployment on machines. Writes of such objects are rejected.",
	Fix:    "Create a pool with a name of at most 63 characters and migrate to it.",
	Source: "Kubernetes label values; HyperShift labels nodes with the pool's name",
	Fails: example("", samplePool, "  name: workers\n",
		"  name: workers-of-the-second-data-centre-in-the-north-east-for-batch-jobs-at-night\n"),
	Passes: example("", samplePool),
}, Check: func(p *nodepool.Pool, out *model.Sink) {
	if n := len(p.Name); n > labelLimit {
		out.Report(newFinding(p, p.Object, p.Object.Get("metadata", "name"), fmt.Sprintf(
			"the name has %d characters, but label values on nodes and machines allow at most %d", n, labelLimit)))
	}
}}

// labelLimit is the longest value that a label may have.
const labelLimit = 63

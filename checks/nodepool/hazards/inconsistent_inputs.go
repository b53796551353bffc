package hazards

import (
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

var inconsistentInputs = model.Rule[*nodepool.Pool]{Meta: model.Meta{
	ID: "nodepool/inconsistent-inputs", Severity: model.Warning,
	Title:  "The observed values contradict each other",
	Why:    "No single reconcile can have produced these values. Either the objects were read at different times, or the operator's design (generation) is not the assumed one. Results that depend on them are unreliable.",
	Fix:    "Read all objects again at the same time, or set --operator-generation.",
	Source: "NodePool Rollout State Machine, isOutdated()",
	Fails: example("", sampleSettled,
		"UpdatingVersion, status: \"False\"", "UpdatingVersion, status: \"True\", message: \"Updating version in progress. Target version: 4.18.6\"",
		"ConfigUpdatePending, status: \"False\"", "ConfigUpdatePending, status: \"True\", reason: ManagementConfigDrift"),
	Passes: example("", sampleSettled),
}, Check: func(p *nodepool.Pool, out *model.Sink) {
	if len(p.Contradictions) > 0 {
		out.Report(newFinding(p, p.Object, p.Object.Get("status", "conditions"),
			"the observed values contradict each other, so the input is a stale snapshot or an operator of another design wrote part of it: "+
				strings.Join(p.Contradictions, "; ")))
	}
}}

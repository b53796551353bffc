package hazards

import (
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/conditions"
)

var staleConditions = model.Rule[*nodepool.Pool]{Meta: model.Meta{
	ID: "nodepool/stale-conditions", Severity: model.Info,
	Title: "The pool's conditions are out of date",
	Why: "Conditions and secrets reflect the operator's last reconcile. They are out of date if that reconcile stopped early, or if the " +
		"pool, its HostedCluster or a referenced ConfigMap was edited since. The result then relies only on the spec (a new release always " +
		"means a new payload) and on the recorded deployed and completed hashes. If several states remain possible, the state is " +
		"Undetermined and they are listed as candidates.",
	Fix:    "Read the pool again after the operator's next reconcile.",
	Source: "HyperShift NodePool conditions; observedGeneration and managedFields of the Kubernetes API",
	Fails:  example("", samplePool, "UpdatingConfig, status: \"False\", observedGeneration: 4", "UpdatingConfig, status: \"False\", observedGeneration: 3"),
	Passes: example("", samplePool),
}, Check: unlessEnded(func(p *nodepool.Pool, out *model.Sink) {
	blocking := p.Conditions.Blocking()
	switch old, at := oldConditions(p); {
	case len(old) > 0:
		out.Report(newFinding(p, p.Object, at, "these conditions were written for an older generation of the pool: "+strings.Join(old, ", ")+
			"; the result relies only on the spec and the recorded hashes"))
	case p.Pass.InputEdited != "":
		out.Report(newFinding(p, p.Object, p.Object.Get("status", "conditions"), p.Pass.InputEdited+"; the operator's desired payload is unknown"))
	case len(blocking) > 0:
		out.Report(newFinding(p, p.Object, blocking[0].Value, "condition "+blocking[0].Type+" stops the operator's reconcile, so later conditions are stale"))
	}
})}

// oldConditions returns the types of the conditions that were written for an older generation, and the
// position of the first.
func oldConditions(p *nodepool.Pool) (types []string, first model.Value) {
	for _, c := range p.Conditions {
		old := c.ObservedGeneration != 0 && !p.Fresh(c)
		if !old || p.Suspended(c.Type) {
			continue
		}
		if conditions.IsNeverRewritten(conditions.Condition(c), p.Object) {
			continue
		}

		if len(types) == 0 {
			first = c.Value
		}
		types = append(types, c.Type)
	}
	return types, first
}

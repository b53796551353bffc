package hazards

import (
	"fmt"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/conditions"
)

var staleConditions = model.Rule[*nodepool.Pool]{Meta: model.Meta{
	ID: "nodepool/stale-conditions", Severity: model.Info,
	Title: "The conditions of a NodePool are out of date",
	Why: "A NodePool's conditions and Secrets show the result of the HyperShift operator's last reconcile. " +
		"They are out of date if that reconcile stopped early, or if someone has since edited the NodePool, its HostedCluster or a ConfigMap that the NodePool references. " +
		"The plugin then relies only on the NodePool's spec and on the hashes that the operator has recorded, so it may be unable to tell whether a rollout is coming.",
	Fix:    "Run explain again after the HyperShift operator has reconciled the NodePool.",
	Source: "HyperShift NodePool conditions; observedGeneration and managedFields of the Kubernetes API",
	Fails:  example("", samplePool, "UpdatingConfig, status: \"False\", observedGeneration: 4", "UpdatingConfig, status: \"False\", observedGeneration: 3"),
	Passes: example("", samplePool),
}, Check: unlessDeletingOrUnsupported(func(p *nodepool.Pool, out *model.Sink) {
	unseenEdit := p.Pass.InputEdited // describes an edit of the HostedCluster or a ConfigMap after the last reconcile
	blocking := p.Conditions.Blocking()
	switch old, at := oldConditions(p); {
	case len(old) > 0:
		out.Report(newFinding(p, p.Object, at, "the HyperShift operator has not updated "+conditionNames(old)+
			" since the NodePool was last edited, so the status may not show the effect of that edit; run explain again after the operator has reconciled the NodePool"))
	case unseenEdit != "":
		out.Report(newFinding(p, p.Object, p.Object.Get("status", "conditions"), unseenEdit+", so the NodePool's conditions do not show yet whether this edit rolls the nodes"))
	case len(blocking) > 0:
		out.Report(newFinding(p, p.Object, blocking[0].Value, "the HyperShift operator stops reconciling at the failing condition "+blocking[0].Type+", so the NodePool's other conditions may be out of date"))
	}
})}

// conditionNames names the conditions in a sentence, or counts them if there are many.
func conditionNames(types []string) string {
	const maxNamed = 3

	switch {
	case len(types) == 1:
		return "the condition " + types[0]
	case len(types) <= maxNamed:
		return "the conditions " + strings.Join(types, ", ")
	}
	return fmt.Sprintf("%d conditions, such as %s,", len(types), types[0])
}

// oldConditions returns the types of the conditions that were written for an older generation, and the
// position of the first.
func oldConditions(p *nodepool.Pool) (types []string, first model.Value) {
	for _, c := range p.Conditions {
		old := c.ObservedGeneration != 0 && !p.Fresh(c)
		if !old || p.Suspended(c.Type) { // the operator does not write some conditions during a pause
			continue
		}
		if conditions.IsNeverRewritten(c, p.Object) {
			continue
		}

		if len(types) == 0 {
			first = c.Value
		}
		types = append(types, c.Type)
	}
	return types, first
}

package hazards

import (
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool/payload"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

var managementOnlyRollout = model.Rule[*nodepool.Pool]{Meta: model.Meta{
	ID: "nodepool/management-only-rollout", Severity: model.Warning,
	Title:  "Every node rolls because of a management-side change alone",
	Why:    "An operator without a rollout hash rolls nodes on any payload change. Here only the image of the API server proxy differs. An operator with one defers such a change until the next requested rollout.",
	Fix:    "Plan for a rollout whenever the proxy image changes, or use an operator that defers such changes.",
	Source: "NodePool Rollout State Machine, Dual-Hash System",
	Fails:  managementExample("A", haproxyHash1, haproxyPayload1, haproxyHash2, haproxyPayload2),
	Passes: managementExample("C", haproxyHash1, haproxyPayload1, haproxyHash2, haproxyPayload2),
}, Check: func(p *nodepool.Pool, out *model.Sink) {
	rolls := p.State == nodepool.Rolling || p.State == nodepool.WillRoll
	if p.Operator.Value != nodepool.GenerationA || !rolls {
		return
	}
	if v := p.Versions; v.Requested.Set() && !v.Completed.Is(v.Requested.Value) {
		return // the new release brings its own proxy image
	}
	if p.Payload.From == "" {
		noteMissingPayloads(p, out)
		return
	}
	if managementOnly(p) {
		out.Report(markAssumed(p, newFinding(p, p.Object, model.Value{}, "the nodes roll for a management-side change alone ("+
			strings.Join(lists.Map(p.Payload.Difference, nodepool.ChangeText), "; ")+"); an operator with a rollout hash would defer it")))
	}
}}

// managementOnly reports whether the payloads differ only in content that the operator adds.
func managementOnly(p *nodepool.Pool) bool {
	return len(p.Payload.Difference) > 0 &&
		!slices.ContainsFunc(p.Payload.Difference, func(c payload.Change) bool { return c.Class != payload.Management })
}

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
	Title: "All nodes of a NodePool roll because HyperShift itself changed their ignition payload",
	Why: "Before v0.1.87, the HyperShift operator rolls a pool's nodes whenever their ignition payload changes, even if nobody edited the NodePool. " +
		"Here, the only change is in the API server proxy that HyperShift runs on each node, for example a new HAProxy image. " +
		"Later releases postpone such a change until the next rollout that you cause.",
	Fix:    "Plan for a rollout whenever the image of the proxy changes, or upgrade the HyperShift operator to v0.1.87 or later, which postpones such changes.",
	Source: "NodePool Rollout State Machine, Dual-Hash System",
	Fails:  managementExample("A", haproxyHash1, haproxyPayload1, haproxyHash2, haproxyPayload2),
	Passes: managementExample("C", haproxyHash1, haproxyPayload1, haproxyHash2, haproxyPayload2),
}, Check: func(p *nodepool.Pool, out *model.Sink) {
	rolls := p.State == nodepool.Rolling || p.State == nodepool.WillRoll
	if !rollsOnEveryPayloadChange(p) || !rolls {
		return
	}
	if v := p.Versions; v.Requested.Set() && !v.Completed.Is(v.Requested.Value) {
		return // the new release brings its own proxy image
	}
	if p.Payload.From == "" { // No payloads were compared.
		noteMissingPayloads(p, out)
		return
	}
	if onlyOperatorContentDiffers(p) {
		out.Report(markAssumed(p, newFinding(p, p.Object, model.Value{}, "the nodes roll only because HyperShift itself changed their payload: "+
			strings.Join(lists.Map(p.Payload.Difference, managementChangeText), "; "))))
	}
}}

// managementChangeText names the changed images of a document, or else only the document.
func managementChangeText(c payload.Change) string {
	images := lists.FilterMap(c.Files, func(f payload.FileChange) (string, bool) {
		return "the image of container " + f.Container + " changed from " + f.From + " to " + f.To, f.From != ""
	})
	if len(images) == 0 {
		return c.Document + " " + c.Change
	}
	return "in " + c.Document + ", " + strings.Join(images, " and ")
}

// onlyOperatorContentDiffers reports whether the payloads differ only in content that the operator adds.
func onlyOperatorContentDiffers(p *nodepool.Pool) bool {
	return len(p.Payload.Difference) > 0 &&
		!slices.ContainsFunc(p.Payload.Difference, func(c payload.Change) bool { return c.Class != payload.Management })
}

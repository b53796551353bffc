package hazards

import (
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

var downgradeLeftovers = model.Rule[*nodepool.Pool]{Meta: model.Meta{
	ID: "nodepool/downgrade-leftovers", Severity: model.Warning,
	Title: "The HyperShift operator was downgraded, so changes that it had postponed now roll the nodes",
	Why: "From v0.1.87, the HyperShift operator postpones changes that HyperShift itself makes to the nodes' ignition payload, such as a new HAProxy image. " +
		"The annotations of this NodePool show that such an operator ran before. " +
		"The operator that runs now ignores these annotations and rolls the nodes on every change of their ignition payload, so any postponed change starts a rollout.",
	Fix:    "Expect a rollout of every NodePool that has a postponed change. To avoid these rollouts, go back to the newer operator.",
	Source: "NodePool Rollout State Machine, Annotations",
	Fails:  example("--operator-generation A", samplePool),
	Passes: example("--operator-generation C", samplePool),
}, Check: func(p *nodepool.Pool, out *model.Sink) {
	if p.IsDeletingOrUnsupported() || p.Operator.Value != nodepool.GenerationA {
		return
	}

	hashes := p.Evidence.Hashes
	var leftovers []string
	for _, l := range []struct {
		what string
		fact nodepool.Fact
	}{
		{nodepool.AnnotationBaseline, hashes.RolloutBaseline},
		{nodepool.AnnotationInProgress, hashes.InProgress},
		{nodepool.AnnotationTarget + " on " + p.WorkloadName(), hashes.WorkloadTarget},
	} {
		if l.fact.Set() {
			leftovers = append(leftovers, l.what)
		}
	}

	if len(leftovers) == 0 {
		return
	}

	f := newFinding(p, p.Object, p.Object.Get("metadata", "annotations"), "the HyperShift operator was downgraded, so the nodes may roll: "+
		"the newer build could postpone HyperShift's own changes to the nodes, such as a new HAProxy image, but the older build rolls them out at once. "+
		"The running build is the older kind ("+p.Operator.Basis+"), and the newer build left these annotations: "+strings.Join(leftovers, ", "))
	f.Assumed = p.Params.Generation != ""
	out.Report(f)
}}

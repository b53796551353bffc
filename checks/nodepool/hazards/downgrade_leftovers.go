package hazards

import (
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/hypershift/hosted"
)

var downgradeLeftovers = model.Rule[*nodepool.Pool]{Meta: model.Meta{
	ID: "nodepool/downgrade-leftovers", Severity: model.Warning,
	Title:  "The operator was downgraded, so deferred changes will roll",
	Why:    "An operator without a rollout hash rolls nodes on any payload change, and ignores the annotations of a newer one. Management-side changes that the newer operator deferred now start a rollout.",
	Fix:    "Expect a rollout of every drifted pool, or go back to the newer operator first.",
	Source: "NodePool Rollout State Machine, Annotations",
	Fails:  example("--operator-generation A", samplePool),
	Passes: example("--operator-generation C", samplePool),
}, Check: func(p *nodepool.Pool, out *model.Sink) {
	if p.Ended() || p.Operator.Value != nodepool.GenerationA {
		return
	}

	hashes := p.Evidence.Hashes
	keys := hosted.RolloutKeysOf(p.Object)
	var leftovers []string
	for _, l := range []struct {
		what string
		fact nodepool.Fact
	}{
		{keys.Baseline, hashes.RolloutBaseline}, {keys.InProgress, hashes.InProgress}, {keys.Target + " on the workload", hashes.WorkloadTarget},
	} {
		if l.fact.Set() {
			leftovers = append(leftovers, l.what)
		}
	}

	if len(leftovers) == 0 {
		return
	}

	f := newFinding(p, p.Object, p.Object.Get("metadata", "annotations"), "the operator rolls nodes on any payload change ("+p.Operator.Basis+
		"), but a newer one left "+strings.Join(leftovers, ", ")+": the changes that it deferred roll now")
	f.Assumed = p.Params.Generation != ""
	out.Report(f)
}}

package hazards

import (
	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/pools"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/health"
)

// addEdits names the edits for which a pool rolls. They are the cause of a rollout, and change no health.
func addEdits(p *nodepool.Pool, in *health.Input) {
	for _, c := range pools.WhyOfNodePool(p) {
		in.Edits = append(in.Edits, c.String())
		if c.By != nil || c.Path == "spec.release.image" {
			in.Attributed = true
		}
	}
}

// reportFaults reports what the pool's assessment has found for a rule. Where the input cannot
// prove a fault, lacking says what to add.
func reportFaults(p *nodepool.Pool, out *model.Sink, rule string, lacking func(*nodepool.Pool) model.NotEvaluated) {
	for _, f := range p.Health().Faults {
		switch {
		case f.Rule != rule:
		case f.Finding == nil:
			out.Skip(lacking(p))
		default:
			out.Report(*f.Finding)
		}
	}
}

package hazards

import (
	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/pools"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/health"
)

// addEdits adds the edits that caused the pool's rollout to the input of its health assessment. They do
// not affect its health.
func addEdits(p *nodepool.Pool, in *health.Input) {
	for _, c := range pools.WhyOfNodePool(p) {
		in.Edits = append(in.Edits, c.String())
		if c.By != nil || c.Path == "spec.release.image" {
			in.Attributed = true
		}
	}
}

// reportFaults reports the faults that the pool's health assessment found for a rule. For a fault that
// the input cannot prove, it adds missingInputNote instead.
func reportFaults(p *nodepool.Pool, out *model.Sink, rule string, missingInputNote func(*nodepool.Pool) model.NotEvaluated) {
	for _, f := range p.Health().Faults {
		if f.Rule != rule {
			continue
		}
		if f.Finding == nil {
			out.Skip(missingInputNote(p))
		} else {
			out.Report(*f.Finding)
		}
	}
}

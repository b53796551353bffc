package hazards

import (
	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/pools"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/health"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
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
		switch {
		case f.Finding == nil:
			out.Skip(missingInputNote(p))
		case f.Limit > 0 && !health.IsOverdue(p.Health(), f.Step, f.Condition):
			out.Report(asNormalWait(*f.Finding))
		default:
			out.Report(*f.Finding)
		}
	}
}

// asNormalWait makes a finding informational, because it describes a wait that healthy pools have too,
// and that is not overdue.
func asNormalWait(f model.Finding) model.Finding {
	f.Severity = model.Info
	f.Message += "; a short wait at this step is normal"
	f.Fix = &model.Fix{Description: "no action is needed yet; this finding becomes an error if the wait exceeds its time limit"}
	return f
}

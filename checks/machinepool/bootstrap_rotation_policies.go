package machinepool

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/contract"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/flow"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

// reportsPolicy makes the body of a rule about a way of rolling that has a rule
// of its own.
func reportsPolicy(id string, amend func(*Input, *flow.Node, *model.Finding)) func(*Input, *model.Sink) {
	return func(in *Input, out *model.Sink) {
		for _, sink := range in.sinks() {
			rolls := in.provedRolls(sink, contract.BootstrapData)
			i := slices.IndexFunc(rolls, func(r flow.Roll) bool { return r.Effect.Rule == id })
			if i < 0 {
				continue
			}
			f := rollFinding(sink, rolls[i], contract.BootstrapData, tokenHarm)
			f.Related = append(f.Related, model.Related{
				Subject: sink.Address(), Rule: "pool/bootstrap-rolls", Position: f.Position, Message: "this includes pool/bootstrap-rolls",
			})
			if amend != nil {
				amend(in, sink, &f)
			}
			out.Report(f)
		}
	}
}

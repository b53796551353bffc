package machinepool

import (
	"github.com/hashicorp/hcl/v2"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/contract"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/internal/trial"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/shape"
)

// healthPlace is where an attribute of the health output gets a literal value, or else any value.
func (in *Input) healthPlace(attribute, value string) hcl.Range {
	output, _ := in.output(contract.Health)
	at := output.Expr.Range()
	for _, a := range shape.Attribute(output, attribute) {
		if a.Expr == nil || a.Expr.Range().Filename == "" {
			continue
		}
		at = a.Expr.Range()
		if v, ok := literal(a.Expr); ok && trial.Sketch(v) == value {
			break
		}
	}
	return at
}

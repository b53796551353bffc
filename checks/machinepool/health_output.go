package machinepool

import (
	"github.com/hashicorp/hcl/v2"
	"github.com/zclconf/go-cty/cty"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/contract"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/internal/trial"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/shape"
)

// reportedHealth is the value of the health output in a scenario. If lint cannot evaluate it, healthy,
// unhealthy and notRunning are all false.
type reportedHealth struct {
	// state is empty if it is unknown.
	state                 string
	healthyValue, reasons cty.Value
}

func (h reportedHealth) healthy() bool { return h.healthyValue.RawEquals(cty.True) }

func (h reportedHealth) unhealthy() bool { return h.healthyValue.RawEquals(cty.False) }

func (h reportedHealth) notRunning() bool { return h.state != "" && h.state != "running" }

func (s *scenario) health() reportedHealth {
	v := trial.PartialToUnknown(s.Output(contract.Health))
	state, _ := trial.AsString(trial.Field(v, "state"))
	return reportedHealth{state, trial.Field(v, "healthy"), trial.Field(v, "reasons")}
}

// healthAttributeRange returns where an attribute of the health output is set to the literal value, or
// else where it is last set.
func (in *Input) healthAttributeRange(attribute, value string) hcl.Range {
	output, _ := in.outputExpr(contract.Health)
	at := output.Expr.Range()
	for _, a := range shape.Attribute(output, attribute) {
		if a.Expr == nil || a.Expr.Range().Filename == "" {
			continue
		}
		at = a.Expr.Range()
		if v, ok := literalValue(a.Expr); ok && trial.KnownText(v) == value {
			break
		}
	}
	return at
}

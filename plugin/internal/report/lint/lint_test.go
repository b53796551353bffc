package lint

import (
	"testing"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/display"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/golden"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

func TestPageOfModules(t *testing.T) {
	d := &Lint{Modules: []Module{{Dir: "pool", Runtime: "terraform"}, {Dir: "pool/gpu", Runtime: "opentofu", Unknown: 1}}}
	d.Add(model.Finding{
		Rule: "pool/bootstrap-rolls", Severity: model.Error, Message: "a new token rolls the instances",
		Position: model.Position{File: "pool/gpu/main.tf", Line: 14, Column: 5},
	})
	d.Result.NotEvaluated = []model.NotEvaluated{{ID: "module", Because: "module.disk is remote"}}
	d.Seal()
	golden.Equal(t, "modules.txt", []byte(d.Text(display.Style{})+d.SummaryLine()+"\n"))
}

package modulelint

import (
	"fmt"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/suppress"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/symptom"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/report/lint"
)

// AddTo adds the module's results to a report. It skips the findings in reported and adds its own,
// because two modules that call the same module find the same problems in it.
func (m *Module) AddTo(doc *lint.Lint, reported map[string]bool) {
	unevaluatedRules := 0
	for _, n := range m.Result.NotEvaluated {
		unevaluatedRules += len(n.Rules)
	}
	doc.Modules = append(doc.Modules, lint.Module{Dir: m.Name(), Runtime: string(m.Loaded.Runtime), Unknown: unevaluatedRules})
	newFindings := slices.DeleteFunc(slices.Clone(m.Result.Findings), func(f model.Finding) bool { return reported[findingKey(f)] })
	for _, f := range newFindings {
		reported[findingKey(f)] = true
	}
	doc.Result.Merge(model.Result{Findings: newFindings, NotEvaluated: m.Result.NotEvaluated})
}

func findingKey(f model.Finding) string {
	return fmt.Sprintf("%s %s %s:%d:%d", f.Rule, f.Subject, f.File, f.Line, f.Column)
}

// Comments returns the suppression comments in the module.
func (m *Module) Comments() []suppress.Comment { return machinepool.Comments(m.Loaded) }

// Comments returns the suppression comments of all modules. Those of a module that several others call
// are returned once.
func Comments(modules []*Module) []suppress.Comment {
	return lists.Distinct(lists.FlatMap(modules, (*Module).Comments))
}

// Symptoms returns the findings that the modules withhold because other findings explain them.
func Symptoms(modules []*Module) []symptom.Symptom {
	return lists.FlatMap(modules, func(m *Module) []symptom.Symptom { return m.symptoms })
}

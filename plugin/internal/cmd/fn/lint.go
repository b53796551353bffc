package fn

import (
	"context"
	"fmt"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/module"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/checkrun"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/coverage"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/modulelint"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/suppression"
)

var noModuleToLint = model.NotEvaluated{
	ID: "input", Because: "no Terraform module for a MachinePool was found to lint", How: "list the module's folder under spec.modules, or add a ConfigMap of its .tf files to the items",
}

// lintModules runs `lint` inside the KRM function. A Terraform module can be in a folder that spec.modules
// names, or in a ConfigMap of .tf files among the items. Those ConfigMaps are saved in call.modules, so
// that a result can point to the key that holds the file.
func (o *fnOptions) lintModules(_ context.Context, req *checkrun.Request, call *invocation) (groupResult, error) {
	linter := modulelint.Linter{Runtime: module.Terraform, Ignore: req.Policy.Options().Ignore, Log: o.ErrOut}
	inFolders, err := lintFolders(linter, lists.Distinct(call.settings.Modules), call.originOf("modules"))
	if err != nil {
		return groupResult{}, err
	}

	items := lists.Map(call.inputItems, func(item model.Value) *model.Object { return model.NewObject(item.Node(), model.Origin{}) })
	inItems, nonPoolModules, err := linter.ConfigMaps(items)
	if err != nil {
		return groupResult{}, err
	}
	call.modules = map[string]*model.Object{}
	for _, m := range inItems {
		call.modules[m.Tree.Name] = m.ConfigMap
	}

	modules := slices.Concat(inFolders, inItems)
	doc := modulelint.Report(modules)

	// Record what was not linted, so that the report does not count it as passed.
	var missed []model.NotEvaluated
	for _, m := range nonPoolModules {
		missed = append(missed, model.NotEvaluated{ID: "input", Object: m.ConfigMap.Ref(), Because: m.Err.Error(), How: "if the ConfigMap is meant to hold a MachinePool module, declare the input variables that the Terraform provider's contract requires"})
	}
	entry := coverage.Entry{
		Check:       coverage.Modules,
		Result:      coverage.Result{Examined: len(modules), Gaps: coverage.NewGaps(coverage.Subject, missed...)},
		IfNoSubject: noModuleToLint,
	}
	err = req.Suppressions.Apply(doc, suppression.RunInputs{Clock: req.Now, Comments: modulelint.Comments(modules), Symptoms: modulelint.Symptoms(modules)})
	return groupResult{found: doc.Result, coverage: entry}, err
}

// lintFolders lints the modules in dirs. origin is the file that lists them.
func lintFolders(linter modulelint.Linter, dirs []string, origin string) ([]*modulelint.Module, error) {
	trees, err := modulelint.ReadTrees(dirs)
	if err != nil {
		return nil, fmt.Errorf("%s: modules: %w", origin, err)
	}
	var modules []*modulelint.Module
	for _, tree := range trees {
		found, err := linter.Folder(tree)
		if err != nil {
			return nil, err
		}
		modules = append(modules, found...)
	}
	return modules, nil
}

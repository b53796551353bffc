package modulelint

import (
	"errors"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/module"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/report/lint"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/source"
)

// ReadTrees reads each directory. It returns the trees that it could read, together with the errors of
// the others.
func ReadTrees(dirs []string) ([]*module.Tree, error) {
	var trees []*module.Tree
	var failures error
	for _, dir := range dirs {
		t, err := source.ModuleTree(dir)
		if err != nil {
			failures = errors.Join(failures, err)
			continue
		}
		trees = append(trees, t)
	}
	return trees, failures
}

// Folder lints a folder as one module, or as a tree of modules if it has no module files of its own.
func (l Linter) Folder(tree *module.Tree) ([]*Module, error) {
	l.Recursive = !hasModuleFiles(tree)
	return l.Modules([]*module.Tree{tree})
}

func hasModuleFiles(tree *module.Tree) bool {
	return tree.HasModule(".", module.Terraform) || tree.HasModule(".", module.OpenTofu)
}

// Report combines the results of modules into one report.
func Report(modules []*Module) *lint.Lint {
	doc := &lint.Lint{}
	doc.Name = "lint"
	reported := map[string]bool{}
	for _, m := range modules {
		m.AddTo(doc, reported)
	}
	return doc
}

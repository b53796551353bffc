package machinepool

import (
	"maps"
	"path"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/module"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

func moduleSourceEscape() Rule {
	return Rule{
		Meta: model.Meta{
			ID: "module/source-escape", Severity: model.Error,
			Title: "A local module is outside the module directory, or does not resolve",
			Why: "Only the module directory is copied into the image. A path or symlink that leads outside it does not exist at run time, and is not " +
				"checked.",
			Fix:    "Move the called module below the module directory.",
			Source: "tfcapi-lint module/source-escape",
			Fails:  model.Example{Args: lintArgs, Files: moduleSourceEscapeFails},
			Passes: model.Example{Args: lintArgs, Files: moduleSourceEscapePasses},
		},
		Check: eachModule(func(in *Input, m *module.Module, out *model.Sink) {
			for _, c := range m.Calls {
				if c.Problem != "" {
					f := newFinding(c.SourceRange, "module."+c.Name, "module.%s cannot be used: %s", c.Name, c.Problem)
					out.Report(withAdvice(f, "call a module below the module directory"))
				}
			}
			for _, p := range slices.Sorted(maps.Keys(m.Tree.Refused)) {
				if path.Dir(p) == m.Dir && module.IsModuleFile(p) {
					f := model.Finding{Message: "the module file is not read: " + m.Tree.Refused[p]}
					f.Subject, f.File, f.Line, f.Column = path.Base(p), m.Tree.DisplayPath(p), 1, 1
					out.Report(withAdvice(f, "put the file itself into the module directory"))
				}
			}
		}),
	}
}

const moduleSourceEscapeFails = `-- module/main.tf --
module "names" {
  source = "../names"
}
-- names/main.tf --
locals {
  prefix = "pool"
}
`

const moduleSourceEscapePasses = `-- module/main.tf --
module "names" {
  source = "./names"
}
-- module/names/main.tf --
locals {
  prefix = "pool"
}
`

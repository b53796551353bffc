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
			Title: "A called module or a linked file is outside the module directory, or cannot be found",
			Why: "The Cluster API Terraform provider (CAPTF) runs the module from a container image, and only the module directory is copied into " +
				"that image. A relative path or symbolic link that leads outside the directory does not exist in the image, so Terraform cannot " +
				"load the files. lint does not check those files either.",
			Fix: "Move the called module into a subdirectory of your module, and update its source argument. Replace a symbolic link that leads " +
				"outside the directory with the file itself.",
			Source: "tfcapi-lint module/source-escape",
			Fails:  model.Example{Args: lintArgs, Files: moduleSourceEscapeFails},
			Passes: model.Example{Args: lintArgs, Files: moduleSourceEscapePasses},
		},
		Check: eachModule(func(in *Input, m *module.Module, out *model.Sink) {
			for _, c := range m.Calls {
				if c.Problem != "" {
					f := newFinding(c.SourceRange, "module."+c.Name, "module.%s cannot be loaded: %s", c.Name, c.Problem)
					out.Report(withAdvice(f, "set source to a subdirectory of your module that contains the called module"))
				}
			}
			for _, p := range slices.Sorted(maps.Keys(m.Tree.Refused)) {
				if path.Dir(p) == m.Dir && module.IsModuleFile(p) {
					f := model.Finding{Message: "lint cannot read this Terraform file: " + m.Tree.Refused[p]}
					f.Subject, f.File, f.Line, f.Column = path.Base(p), m.Tree.DisplayPath(p), 1, 1
					out.Report(withAdvice(f, "replace the file with a regular file inside the module directory"))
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

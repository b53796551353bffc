package machinepool

import (
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/module"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

func moduleTofuShadow() Rule {
	return Rule{
		Meta: model.Meta{
			ID: "module/tofu-shadow", Severity: model.Warning,
			Title: "OpenTofu and Terraform read different modules here",
			Why: "A .tofu file hides the .tf file of the same name from OpenTofu, and Terraform reads no .tofu files. What is right for one " +
				"runtime can be wrong for the other.",
			Fix:    "Keep one set of files, or lint both with --runtime.",
			Source: "tfcapi-lint module/tofu-shadow",
			Fails:  model.Example{Args: lintArgs, Files: moduleTofuShadowFails},
			Passes: model.Example{Args: lintArgs, Files: moduleTofuShadowPasses},
		},
		Check: checkTofuShadow,
	}
}

func checkTofuShadow(in *Input, out *model.Sink) {
	terraform, tofu := in.Module, in.Other
	if in.Module.Runtime == module.OpenTofu {
		terraform, tofu = in.Other, in.Module
	}
	if terraform == nil || tofu == nil || !hasTofuFiles(tofu) {
		return
	}
	forTerraform, forTofu := normalizedDeclarations(terraform), normalizedDeclarations(tofu)
	var addresses []string
	for address := range forTerraform {
		addresses = append(addresses, address)
	}
	for address := range forTofu {
		addresses = append(addresses, address)
	}
	slices.Sort(addresses)
	for _, address := range slices.Compact(addresses) {
		terraformDecl, inTerraform := forTerraform[address]
		tofuDecl, inTofu := forTofu[address]
		switch {
		case !inTofu:
			out.Report(newFinding(terraformDecl.at, address, "%s exists only for Terraform: a .tofu file hides it from OpenTofu", address))
		case !inTerraform:
			out.Report(newFinding(tofuDecl.at, address, "%s exists only for OpenTofu: Terraform does not read .tofu files", address))
		case terraformDecl.text != tofuDecl.text:
			f := newFinding(tofuDecl.at, address, "%s differs between the files of OpenTofu and those of Terraform", address)
			f.Related = []model.Related{relatedPosition(terraformDecl.at, address, "as Terraform reads it")}
			out.Report(f)
		}
	}
}

func hasTofuFiles(m *module.Module) bool {
	return slices.ContainsFunc(m.Files, func(f *module.File) bool {
		return strings.HasSuffix(f.Name, ".tofu") || strings.HasSuffix(f.Name, ".tofu.json")
	})
}

const moduleTofuShadowFails = `-- module/main.tf --
locals {
  size = 1
}
-- module/main.tofu --
locals {
  size = 2
}
`

const moduleTofuShadowPasses = `-- module/main.tf --
locals {
  size = 1
}
-- module/main.tofu --
locals {
  size = 1 # only the comment differs
}
`

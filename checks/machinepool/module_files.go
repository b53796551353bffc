package machinepool

import (
	"path"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/module"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

func moduleDuplicate() Rule {
	return Rule{
		Meta: model.Meta{
			ID: "module/duplicate", Severity: model.Error,
			Title:  "Duplicate declaration",
			Why:    "Terraform and OpenTofu reject a second declaration of one address at init. Override files are merged and do not count.",
			Fix:    "Remove one of the two.",
			Source: "CAPTF MachinePool role",
			Fails:  model.Example{Args: lint, Files: moduleDuplicateFails},
			Passes: model.Example{Args: lint, Files: moduleDuplicatePasses},
		},
		Check: eachModule(func(_ *Input, m *module.Module, out *model.Sink) {
			for _, d := range m.Duplicates {
				f := found(d.Second, d.Address, "%s is declared twice: init fails", d.Address)
				f.Related = []model.Related{related(d.First, d.Address, "first declared here")}
				out.Report(cure(f, "remove one of the declarations", nil))
			}
		}),
	}
}

const moduleDuplicateFails = `-- module/main.tf --
output "replicas" {
  value = 1
}
-- module/more.tf --
output "replicas" {
  value = 2
}
`

const moduleDuplicatePasses = `-- module/main.tf --
output "replicas" {
  value = 1
}
-- module/override.tf --
output "replicas" {
  value = 2
}
`

func moduleOverride() Rule {
	return Rule{
		Meta: model.Meta{
			ID: "module/override", Severity: model.Info,
			Title:  "The module has override files",
			Why:    "Override files change declarations of other files argument by argument. All findings are about the merged result.",
			Fix:    "No action is needed, but the module is easier to read without override files.",
			Source: "CAPTF MachinePool role",
			Fails:  model.Example{Args: lint, Files: inputSensitivePasses},
		},
		Check: eachModule(func(_ *Input, m *module.Module, out *model.Sink) {
			for _, file := range m.Files {
				if file.Override {
					f := model.Finding{Subject: path.Base(file.Name), Message: "an override file changes declarations of other files: all findings are about the merged result"}
					f.File, f.Line, f.Column = file.Name, 1, 1
					out.Report(f)
				}
			}
		}),
	}
}

func moduleTofuShadow() Rule {
	return Rule{
		Meta: model.Meta{
			ID: "module/tofu-shadow", Severity: model.Warning,
			Title: "OpenTofu and Terraform read different modules here",
			Why: "A .tofu file hides the .tf file of the same name from OpenTofu, and Terraform reads no .tofu files. What is right for one " +
				"runtime can be wrong for the other.",
			Fix:    "Keep one set of files, or lint both with --runtime.",
			Source: "tfcapi-lint module/tofu-shadow",
			Fails:  model.Example{Args: lint, Files: moduleTofuShadowFails},
			Passes: model.Example{Args: lint, Files: moduleTofuShadowPasses},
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
	left, right := declarations(terraform), declarations(tofu)
	var addresses []string
	for a := range left {
		addresses = append(addresses, a)
	}
	for a := range right {
		addresses = append(addresses, a)
	}
	slices.Sort(addresses)
	for _, a := range slices.Compact(addresses) {
		l, inTerraform := left[a]
		r, inTofu := right[a]
		switch {
		case !inTofu:
			out.Report(found(l.at, a, "%s exists only for Terraform: a .tofu file hides it from OpenTofu", a))
		case !inTerraform:
			out.Report(found(r.at, a, "%s exists only for OpenTofu: Terraform does not read .tofu files", a))
		case l.text != r.text:
			f := found(r.at, a, "%s differs between the files of OpenTofu and those of Terraform", a)
			f.Related = []model.Related{related(l.at, a, "as Terraform reads it")}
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

package machinepool

import (
	"slices"

	"github.com/hashicorp/hcl/v2"
	"github.com/hashicorp/hcl/v2/hclsyntax"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/fix"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/module"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

func moduleRules() []Rule {
	return withPassingExample(minimalModule, []Rule{
		moduleBackend(),
		moduleCloud(),
		moduleImport(),
		moduleSourceEscape(),
		moduleProviderConfig(),
		moduleConfigurationAliases(),
		moduleDuplicate(),
		moduleTofuShadow(),
		moduleVersion(),
		moduleProviderVersion(),
		moduleOverride(),
		moduleNoShell(),
		moduleRemoteSource(),
	})
}

// forbidStateBlocks returns a rule's Check function that reports each block that blocksOf returns. The contract
// forbids such a block in any file, so the files of the other runtime count too.
func forbidStateBlocks(subject string, blocksOf func(*module.Module) []*hclsyntax.Block, message string) func(*Input, *model.Sink) {
	return func(in *Input, out *model.Sink) {
		reported := map[hcl.Range]bool{} // Both runtimes read most files.
		report := func(m *module.Module) {
			for _, b := range blocksOf(m) {
				at := b.DefRange()
				if reported[at] {
					continue
				}
				reported[at] = true
				f := newFinding(at, subject+b.Type, "%s, because the Cluster API Terraform provider calls it from a generated root module, "+
					"which manages the Terraform state", message)
				file := m.Files[slices.IndexFunc(m.Files, func(file *module.File) bool { return file.Name == at.Filename })]
				out.Report(withFix(f, "delete the "+b.Type+" block", fix.RemoveBlock(file, b)))
			}
		}
		in.Module.Walk(report)
		if in.Other != nil {
			in.Other.Walk(report)
		}
	}
}

package machinepool

import (
	"github.com/hashicorp/hcl/v2/hclsyntax"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/fix"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/module"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

func moduleRules() []Rule {
	return passing(skeleton, []Rule{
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

// stateBlocks refuses blocks that say where the state is.
func stateBlocks(subject string, of func(*module.Module) []*hclsyntax.Block, refusal string) func(*Input, *model.Sink) {
	return eachModule(func(in *Input, m *module.Module, out *model.Sink) {
		for _, b := range of(m) {
			f := found(b.DefRange(), subject+b.Type, "%s: the generated root module owns the state", refusal)
			out.Report(cure(f, "delete the "+b.Type+" block", fix.RemoveBlock(in.fileOf(b.DefRange()), b)))
		}
	})
}

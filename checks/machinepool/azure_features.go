package machinepool

import (
	"strings"

	"github.com/hashicorp/hcl/v2"
	"github.com/hashicorp/hcl/v2/hclsyntax"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/fix"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/flow"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/module"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

func moduleAzureFeatures() Rule {
	return Rule{
		Meta: model.Meta{
			ID: "module/azure-features", Severity: model.Error,
			Title: "The azurerm provider reimages instances for a new payload",
			Why: "roll_instances_when_required and reimage_on_manual_upgrade are on by default. A changed custom_data then reimages every " +
				"instance of the scale set during the apply, although upgrade_mode is Manual.",
			Fix:    "Set both to false in the provider's features.virtual_machine_scale_set block, and roll on version changes by including the version in the scale set's name.",
			Source: "schemas and documentation of the providers",
			Fails: model.Example{Args: lint, Files: azurePool(
				"    virtual_machine_scale_set {\n      roll_instances_when_required = false\n      reimage_on_manual_upgrade    = false\n    }\n", "")},
			Passes: model.Example{Args: lint, Files: azurePool()},
		},
		Check: reportsPolicy("module/azure-features", addFeaturesFix),
	}
}

var featureFlags = []string{"roll_instances_when_required", "reimage_on_manual_upgrade"}

// addFeaturesFix points at the provider block and writes the flags into it.
func addFeaturesFix(in *Input, sink *flow.Node, f *model.Finding) {
	const advice = "set roll_instances_when_required and reimage_on_manual_upgrade to false in the provider's features"
	block := sink.ProviderBlock()
	if block == nil {
		*f = cure(*f, advice, nil)
		return
	}
	f.Related = append(f.Related, related(block.DefRange(), "provider."+block.Labels[0], "the provider configuration"))
	*f = cure(*f, advice, in.featureEdits(block))
}

func (in *Input) featureEdits(provider *hclsyntax.Block) []model.Edit {
	file := in.fileOf(provider.DefRange())
	features := nestedBlock(provider, "features")
	if file == nil || file.JSON || features == nil {
		return nil
	}
	set := nestedBlock(features, "virtual_machine_scale_set")
	if set == nil {
		return insertBlock(file, features, "virtual_machine_scale_set", featureFlags)
	}
	var edits []model.Edit
	for _, flag := range featureFlags {
		if a := set.Body.Attributes[flag]; a != nil {
			edits = append(edits, fix.Replace(a.Expr.Range(), "false"))
		} else {
			edits = append(edits, fix.AddArgument(file, set, flag, "false")...)
		}
	}
	return edits
}

func nestedBlock(b *hclsyntax.Block, name string) *hclsyntax.Block {
	for _, n := range b.Body.Blocks {
		if n.Type == name {
			return n
		}
	}
	return nil
}

// insertBlock writes a nested block with flags that are false in front of the
// closing brace.
func insertBlock(file *module.File, outer *hclsyntax.Block, name string, flags []string) []model.Edit {
	indent := strings.Repeat(" ", outer.TypeRange.Start.Column-1)
	var text strings.Builder
	if outer.OpenBraceRange.Start.Line == outer.CloseBraceRange.Start.Line {
		text.WriteString("\n")
	}
	text.WriteString(indent + "  " + name + " {\n")
	for _, flag := range flags {
		text.WriteString(indent + "    " + flag + " = false\n")
	}
	text.WriteString(indent + "  }\n" + indent)
	at := outer.CloseBraceRange.Start
	if at.Line != outer.OpenBraceRange.Start.Line {
		at.Column = 1
	}
	return []model.Edit{fix.Replace(hcl.Range{Filename: file.Name, Start: at, End: outer.CloseBraceRange.Start}, text.String())}
}

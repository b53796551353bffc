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
			Title: "The azurerm provider reimages all instances whenever the bootstrap data changes",
			Why: "The bootstrap data of a pool contains a join token that is renewed about every 7.5 minutes, and the Cluster API Terraform " +
				"provider (CAPTF) applies the module after each renewal. The azurerm provider's features roll_instances_when_required and " +
				"reimage_on_manual_upgrade are on by default. With these defaults, each change of custom_data reimages every instance of the " +
				"scale set, even if upgrade_mode is Manual.",
			Fix: "In the features.virtual_machine_scale_set block of the azurerm provider, set roll_instances_when_required and " +
				"reimage_on_manual_upgrade to false. A new Kubernetes version must still replace the instances, so include the version, or a hash " +
				"of it, in the name of the scale set.",
			Source: "schemas and documentation of the providers",
			Fails: model.Example{Args: lintArgs, Files: azurePool(
				"    virtual_machine_scale_set {\n      roll_instances_when_required = false\n      reimage_on_manual_upgrade    = false\n    }\n", "")},
			Passes: model.Example{Args: lintArgs, Files: azurePool()},
		},
		Check: forbidBootstrapRollOfRule("module/azure-features", addFeaturesFix),
	}
}

var featureFlags = []string{"roll_instances_when_required", "reimage_on_manual_upgrade"}

// addFeaturesFix adds the provider block to f, with edits that set featureFlags to false.
func addFeaturesFix(in *Input, pool *flow.Node, f *model.Finding) {
	const advice = "set roll_instances_when_required and reimage_on_manual_upgrade to false in the features.virtual_machine_scale_set block of the azurerm provider"
	block := pool.ProviderBlock()
	if block == nil {
		*f = withAdvice(*f, advice)
		return
	}
	f.Related = append(f.Related, relatedPosition(block.DefRange(), "provider."+block.Labels[0], "the provider is configured here"))
	*f = withFix(*f, advice, in.featureEdits(block))
}

func (in *Input) featureEdits(provider *hclsyntax.Block) []model.Edit {
	file := in.fileOf(provider.DefRange())
	features := nestedBlock(provider, "features")
	if file == nil || file.JSON || features == nil {
		return nil
	}
	scaleSet := nestedBlock(features, "virtual_machine_scale_set")
	if scaleSet == nil {
		return insertBlock(file, features, "virtual_machine_scale_set", featureFlags)
	}
	var edits []model.Edit
	for _, flag := range featureFlags {
		if a := scaleSet.Body.Attributes[flag]; a != nil {
			edits = append(edits, fix.Replace(a.Expr.Range(), "false"))
		} else {
			edits = append(edits, fix.AddArgument(file, scaleSet, flag, "false")...)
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

// insertBlock adds a nested block, in which each of the flags is false, before the closing brace of
// outer.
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

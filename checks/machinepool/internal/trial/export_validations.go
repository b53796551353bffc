package trial

import (
	"github.com/hashicorp/hcl/v2"
	"github.com/hashicorp/hcl/v2/hclsyntax"
	"github.com/zclconf/go-cty/cty"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/contract"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/module"
)

// requiredExports finds comparisons such as var.captf_cluster_outputs.schema == "v1" in the validations.
func requiredExports(m *module.Module) map[string]cty.Value {
	variable := m.Variable(contract.ClusterOutputs)
	if variable == nil {
		return nil
	}

	demanded := map[string]cty.Value{}
	for _, validation := range variable.Validations {
		_ = hclsyntax.VisitAll(validation, func(node hclsyntax.Node) hcl.Diagnostics { // the callback returns none
			if name, v := comparedExport(node); name != "" {
				demanded[name] = v
			}
			return nil
		})
	}
	return demanded
}

func comparedExport(node hclsyntax.Node) (name string, v cty.Value) {
	comparison, ok := node.(*hclsyntax.BinaryOpExpr)
	if !ok || comparison.Op != hclsyntax.OpEqual {
		return "", cty.NilVal
	}
	references := comparison.LHS.Variables()
	if len(references) != 1 || len(references[0]) != 3 {
		return "", cty.NilVal
	}

	v, _ = comparison.RHS.Value(nil) // what is no constant stays unknown
	if _, isText := AsString(v); !isText || module.StepName(references[0], 1) != contract.ClusterOutputs {
		return "", cty.NilVal
	}
	return module.StepName(references[0], 2), v
}

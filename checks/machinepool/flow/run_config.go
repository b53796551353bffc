package flow

import (
	"maps"
	"slices"

	"github.com/hashicorp/hcl/v2/hclsyntax"
	"github.com/zclconf/go-cty/cty"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/module"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/provider"
)

// runConfig holds what a run of the taint analysis starts from.
type runConfig struct {
	root  *module.Module
	table *provider.Table
	// defaults are the defaults of user variables: inputs that are not part of the contract.
	defaults map[string]cty.Value
	// assumed fixes the outcome of conditions that the inputs do not decide.
	assumed   Case
	templates map[string]*template
	scopes
}

// userDefaults returns the defaults of the inputs that are not part of the contract. It omits a default
// that fails the variable's validation, because users must set that variable.
func userDefaults(m *module.Module, isContractInput func(string) bool) map[string]cty.Value {
	all := module.Defaults(m)
	scope := module.NewScope(m, all)
	out := maps.Clone(all)
	maps.DeleteFunc(out, func(name string, _ cty.Value) bool {
		return isContractInput(name) || slices.ContainsFunc(m.Variable(name).Validations, func(c hclsyntax.Expression) bool {
			valid, known := asBool(scope.Value(c, nil))
			return known && !valid
		})
	})
	return out
}

// sampleScopes evaluate expressions with a tracked input's sample value before (0) and after (1) a
// change.
type sampleScopes struct {
	fixedInputsScopes, userDefaultsScopes [2]*module.Scope
}

func (s runConfig) newSampleScopes(name string, values [2]cty.Value) sampleScopes {
	var p sampleScopes
	for i, v := range values {
		defaults := maps.Clone(s.defaults)
		delete(defaults, name)
		p.fixedInputsScopes[i] = s.fixedInputsScope.Derive(map[string]cty.Value{name: v})
		p.userDefaultsScopes[i] = p.fixedInputsScopes[i].Derive(defaults)
	}
	return p
}

func (p sampleScopes) child(c *module.Call) sampleScopes {
	var out sampleScopes
	for i := range p.fixedInputsScopes {
		out.fixedInputsScopes[i], out.userDefaultsScopes[i] = p.fixedInputsScopes[i].Child(c), p.userDefaultsScopes[i].Child(c)
	}
	return out
}

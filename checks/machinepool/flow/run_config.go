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
	// defaults are the defaults of the variables that users set. The controller sets the others, which
	// form its contract with the module.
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

// sampleScopes evaluate expressions before and after a sample change of one input. An expression whose
// two results differ depends on that input.
type sampleScopes struct {
	// withoutDefaults leaves the variables that users set unknown, and withDefaults assumes their defaults.
	withoutDefaults, withDefaults scopePair
}

type scopePair struct{ before, after *module.Scope }

func (c runConfig) newSampleScopes(input string, before, after cty.Value) sampleScopes {
	otherDefaults := maps.Clone(c.defaults)
	delete(otherDefaults, input) // Its default must not override the sample.
	samples := scopePair{
		before: c.fixedInputsScope.Derive(map[string]cty.Value{input: before}),
		after:  c.fixedInputsScope.Derive(map[string]cty.Value{input: after}),
	}
	return sampleScopes{
		withoutDefaults: samples,
		withDefaults:    scopePair{before: samples.before.Derive(otherDefaults), after: samples.after.Derive(otherDefaults)},
	}
}

// child returns the corresponding scopes inside a called module.
func (s sampleScopes) child(c *module.Call) sampleScopes {
	var out sampleScopes
	out.withoutDefaults.before, out.withDefaults.before = s.withoutDefaults.before.Child(c), s.withDefaults.before.Child(c)
	out.withoutDefaults.after, out.withDefaults.after = s.withoutDefaults.after.Child(c), s.withDefaults.after.Child(c)
	return out
}

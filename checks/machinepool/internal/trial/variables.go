package trial

import (
	"github.com/zclconf/go-cty/cty"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/module"
)

// variable returns the value of var.NAME, converted to its declared type.
func (s *scope) variable(v *module.Variable) *result {
	return s.evaluateCached(v.Block, "var."+v.Name, valueResult, func() cty.Value {
		given := s.rawVariableValue(v)
		if exportOf(given) != nil {
			return given // The simulated cluster exports fit any type.
		}
		return module.NewScope(s.module, map[string]cty.Value{v.Name: exportsToUnknown(given)}).Input(v.Name)
	})
}

// rawVariableValue returns the value of a variable before it is converted to its type.
func (s *scope) rawVariableValue(v *module.Variable) cty.Value {
	if s.call == nil {
		return s.rootVariableValue(v)
	}
	argument := s.call.Arguments[v.Name]
	if argument == nil {
		return s.defaultValue(v)
	}
	// The argument may use each.value. Evaluating for_each records what that depends on.
	s.parent.repetition("module."+s.call.Name, s.call.Repetition)
	return s.parent.value(argument.Expr, s.names)
}

// rootVariableValue returns the run's sample value for a variable that the controller sets, and the
// default for one that users set.
func (s *scope) rootVariableValue(v *module.Variable) cty.Value {
	if s.run.evaluator.inputBit(v.Name) != 0 { // The controller sets the variable.
		return s.run.readInput(v.Name)
	}
	if s.run.evaluator.userVariablesUnknown {
		return cty.DynamicVal
	}
	s.run.recordDependency(readsUserVariables)
	return s.defaultValue(v)
}

func (s *scope) defaultValue(v *module.Variable) cty.Value {
	if v.Default == nil {
		return cty.DynamicVal
	}
	return s.value(v.Default.Expr, emptyContext())
}

package trial

import (
	"maps"
	"slices"
	"strconv"
	"strings"

	"github.com/hashicorp/hcl/v2"
	"github.com/hashicorp/hcl/v2/hclsyntax"
	"github.com/zclconf/go-cty/cty"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/module"
)

// scope evaluates the declarations of one module instance in a run: one evaluation with sample inputs
// and a simulated cloud. Each result is cached with its dependencies, such as the inputs that it read.
// The root module's scope has only run and module set.
type scope struct {
	run    *Run
	module *module.Module
	// instancePath identifies the module calls that lead here, with their instance keys. addressPrefix
	// has no keys.
	instancePath, addressPrefix string
	// instanceOffset is the sum of the instance indexes of those calls. It numbers the machines of a
	// pool that calls a module once for each.
	instanceOffset int

	parent *scope
	call   *module.Call
	// names binds count or each for the arguments of the call.
	names *hcl.EvalContext
}

func emptyContext() *hcl.EvalContext { return &hcl.EvalContext{} }

func bind(outer *hcl.EvalContext, name string, v cty.Value) *hcl.EvalContext {
	inner := outer.NewChild()
	inner.Variables = map[string]cty.Value{name: v}
	return inner
}

// evaluateAll evaluates every declaration, and adds its failures and resources to the run.
func (s *scope) evaluateAll() {
	for _, v := range s.module.Variables {
		if len(v.Validations) > 0 {
			s.run.collect(s.validations(v))
		}
	}
	for _, l := range s.module.Locals {
		s.run.collect(s.local(l))
	}
	for _, r := range slices.Concat(s.module.Resources, s.module.Data) {
		s.run.collect(s.repetition(r.Address(), r.Repetition))
		s.run.collect(s.resource(r))
	}
	for _, o := range s.module.Outputs {
		s.run.collect(s.output(o))
	}
	for _, c := range s.module.Calls {
		s.run.collect(s.repetition("module."+c.Name, c.Repetition))
		s.run.collect(s.callArguments(c))
	}
}

// value evaluates a whole argument. If that fails, it records the failure and returns an unknown value,
// so that its users do not fail too. names binds the block's own names, such as count and each.
func (s *scope) value(expr hclsyntax.Expression, names *hcl.EvalContext) cty.Value {
	v, read, diags := s.evaluateTracked(expr, names)
	if !diags.HasErrors() {
		return v
	}

	// An error in a template file is reported at the call, where a comment can suppress it.
	at := expr.Range()
	if inner := diags[0].Subject; inner != nil && inner.Filename == at.Filename {
		at = *inner
	}
	s.recordFailure(EvaluationError, at, strings.ToLower(diags[0].Summary), read)
	return cty.DynamicVal
}

// recordFailure adds a failure to the declaration that is being evaluated. read has what the failing
// expression itself has read, which may be less than the whole declaration has.
func (s *scope) recordFailure(cause Cause, at hcl.Range, reason string, read dependencySet) {
	c := s.run.currentDeclaration
	c.failures = append(c.failures, Failure{Cause: cause, At: at, Subject: c.subject, Reason: reason, dependencies: c.dependencies, exprDependencies: read})
}

// checkConditions records each validation or precondition that is false, or cannot be decided.
func (s *scope) checkConditions(conditions []hclsyntax.Expression, names *hcl.EvalContext) {
	for _, condition := range conditions {
		// Track the condition's dependencies apart from those of its block.
		outer := s.run.beginTrackingDependencies()
		v := PartialToUnknown(s.value(condition, names))
		switch {
		case !v.IsKnown():
			s.recordFailure(ConditionUnknown, condition.Range(), "", s.run.currentDeclaration.dependencies)
		case v.RawEquals(cty.False):
			s.recordFailure(ConditionFalse, condition.Range(), "", s.run.currentDeclaration.dependencies)
			if s.call == nil && len(names.Variables) == 0 { // It is in the root module, and has no count, each or self.
				failures := s.run.currentDeclaration.failures
				failures[len(failures)-1].standalone = condition
			}
		}
		s.run.endTrackingDependencies(outer)
	}
}

// localOf returns the local that a reference begins with, or nil.
func (s *scope) localOf(t hcl.Traversal) *module.Local {
	if t.RootName() != "local" {
		return nil
	}
	return s.module.Local(module.StepName(t, 1))
}

func (s *scope) local(l *module.Local) *result {
	return s.evaluateCached(l.Attribute, "local."+l.Name, valueResult, func() cty.Value { return s.value(l.Expr, emptyContext()) })
}

func (s *scope) output(o *module.Output) *result {
	return s.evaluateCached(o.Block, "output."+o.Name, valueResult, func() cty.Value {
		s.checkConditions(o.Preconditions, emptyContext())
		if o.Value == nil {
			return cty.DynamicVal
		}
		return s.value(o.Value.Expr, emptyContext())
	})
}

func (s *scope) validations(v *module.Variable) *result {
	return s.evaluateCached(v.Block, "var."+v.Name, validationsResult, func() cty.Value {
		s.checkConditions(v.Validations, emptyContext())
		return cty.DynamicVal
	})
}

// callArguments evaluates the arguments of a module call, also a remote one, to find their failures.
func (s *scope) callArguments(c *module.Call) *result {
	return s.evaluateCached(c.Block, "module."+c.Name, validationsResult, func() cty.Value {
		instances, _ := s.instances("module."+c.Name, c.Repetition)
		for _, i := range instances {
			for _, name := range slices.Sorted(maps.Keys(c.Arguments)) {
				s.value(c.Arguments[name].Expr, i.names)
			}
		}
		return cty.DynamicVal
	})
}

func (s *scope) child(c *module.Call, i instance) *scope {
	s.run.chargeSteps(stepsPerBlock)
	return &scope{
		run: s.run, module: c.Module, parent: s, call: c, names: i.names, instanceOffset: s.instanceOffset + i.position,
		instancePath: s.instancePath + c.Name + strconv.Quote(i.key), addressPrefix: s.addressPrefix + "module." + c.Name + ".",
	}
}

// withDescendants lists the instances of modules that certainly exist.
func (s *scope) withDescendants() []*scope {
	scopes := []*scope{s}
	for _, c := range s.module.Calls {
		instances, known := s.instances("module."+c.Name, c.Repetition)
		if !known || c.Module == nil {
			continue
		}
		for _, i := range instances {
			scopes = append(scopes, s.child(c, i).withDescendants()...)
		}
	}
	return scopes
}

// outputs returns the value of module.NAME. If wanted is set, only that output is evaluated, because
// the others may depend on the caller.
func (s *scope) outputs(c *module.Call, wanted string) cty.Value {
	instances, known := s.instances("module."+c.Name, c.Repetition)
	if c.Module == nil {
		return s.callArguments(c).value // Unknown, but it depends on the arguments.
	}
	if !known {
		return cty.DynamicVal
	}

	var values []cty.Value
	for _, i := range instances {
		child := s.child(c, i)
		fields := map[string]cty.Value{}
		for _, o := range c.Module.Outputs {
			// In module.NAME[KEY].OUTPUT, the step after the name is a key, so wanted names no output.
			if c.Repeated() || wanted == "" || wanted == o.Name {
				fields[o.Name] = child.output(o).value
			}
		}
		values = append(values, cty.ObjectVal(fields))
	}
	return combineInstances(c.Repetition, instances, values)
}

// resolve returns the value that a reference begins with, and its remaining steps.
func (s *scope) resolve(t hcl.Traversal, names *hcl.EvalContext) (cty.Value, hcl.Traversal) {
	root := t.RootName()
	for ; names != nil; names = names.Parent() {
		if v, bound := names.Variables[root]; bound {
			// A run that tries both sides of conditionals must know which of them a user can switch. That
			// includes those in a template file, to which a user's variable is passed under another name.
			if s.run.exploresBranches() && isUserSettable(names, root) {
				s.run.recordDependency(readsUserVariables)
			}
			return v, t[1:]
		}
	}

	name := module.StepName(t, 1)
	switch root {
	case "var":
		if v := s.module.Variable(name); v != nil {
			return s.variable(v).value, t[2:]
		}
	case "local":
		if l := s.module.Local(name); l != nil {
			return s.local(l).value, t[2:]
		}
	case "module":
		if c := s.module.Call(name); c != nil {
			return s.outputs(c, module.StepName(t, 2)), t[2:]
		}
	case "path":
		if name == "module" {
			return cty.StringVal(s.module.Dir), t[2:]
		}
	case "data":
		if r := s.module.DataSource(name, module.StepName(t, 2)); r != nil {
			return s.resource(r).value, t[3:]
		}
	default:
		if r := s.module.Resource(root, name); r != nil {
			return s.resource(r).value, t[2:]
		}
	}
	return cty.DynamicVal, nil
}

package trial

import (
	"cmp"
	"maps"
	"slices"
	"strconv"
	"strings"

	"github.com/hashicorp/hcl/v2"
	"github.com/hashicorp/hcl/v2/hclsyntax"
	"github.com/zclconf/go-cty/cty"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/module"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/shape"
)

// scope is one instance of a module. Only run and module are set for the root.
type scope struct {
	run    *Run
	module *module.Module
	// path has the instance keys of the calls that lead here, and prefix does not.
	path, prefix string
	// position is the number of instances of those calls that come first.
	position int

	parent *scope
	call   *module.Call
	// names binds count or each for the arguments of the call.
	names *hcl.EvalContext
}

// noNames is the context outside of any loop.
func noNames() *hcl.EvalContext { return &hcl.EvalContext{} }

func bind(outer *hcl.EvalContext, name string, v cty.Value) *hcl.EvalContext {
	inner := outer.NewChild()
	inner.Variables = map[string]cty.Value{name: v}
	return inner
}

// apply evaluates everything in the module.
func (s *scope) apply() {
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

// value evaluates a whole argument. One that fails is unknown, so that a fault is told once.
func (s *scope) value(expr hclsyntax.Expression, names *hcl.EvalContext) cty.Value {
	outer := s.run.beginReading()
	v, diags := s.evaluate(expr, names)
	read := s.run.endReading(outer)
	if !diags.HasErrors() {
		return v
	}

	// An error in a template file is told at the call, where a comment can accept it.
	at := expr.Range()
	if inner := diags[0].Subject; inner != nil && inner.Filename == at.Filename {
		at = *inner
	}
	s.fail(Broken, at, strings.ToLower(diags[0].Summary), read)
	return cty.DynamicVal
}

// fail records a failure of an expression, which itself read what read has.
func (s *scope) fail(cause Cause, at hcl.Range, reason string, read reads) {
	c := s.run.current
	c.failures = append(c.failures, Failure{Cause: cause, At: at, Subject: c.subject, Reason: reason, reads: c.reads, ownReads: read})
}

func (s *scope) check(conditions []hclsyntax.Expression, names *hcl.EvalContext) {
	for _, condition := range conditions {
		// A condition is judged by what it reads itself, not by the rest of its block.
		outer := s.run.beginReading()
		v := Exact(s.value(condition, names))
		switch {
		case !v.IsKnown():
			s.fail(Undecided, condition.Range(), "", s.run.current.reads)
		case v.RawEquals(cty.False):
			s.fail(Rejected, condition.Range(), "", s.run.current.reads)
		}
		s.run.endReading(outer)
	}
}

// localOf is nil unless a reference begins with a local.
func (s *scope) localOf(t hcl.Traversal) *module.Local {
	if t.RootName() != "local" {
		return nil
	}
	return s.module.Local(shape.StepName(t, 1))
}

func (s *scope) local(l *module.Local) *result {
	return s.declare(l.Attribute, "local."+l.Name, itsValue, func() cty.Value { return s.value(l.Expr, noNames()) })
}

func (s *scope) output(o *module.Output) *result {
	return s.declare(o.Block, "output."+o.Name, itsValue, func() cty.Value {
		s.check(o.Preconditions, noNames())
		if o.Value == nil {
			return cty.DynamicVal
		}
		return s.value(o.Value.Expr, noNames())
	})
}

func (s *scope) validations(v *module.Variable) *result {
	return s.declare(v.Block, "var."+v.Name, itsValidations, func() cty.Value {
		s.check(v.Validations, noNames())
		return cty.DynamicVal
	})
}

func (s *scope) variable(v *module.Variable) *result {
	return s.declare(v.Block, "var."+v.Name, itsValue, func() cty.Value {
		given := s.given(v)
		if exportOf(given) != nil {
			return given // it takes any shape
		}
		return module.NewScope(s.module, map[string]cty.Value{v.Name: withoutExports(given)}).Input(v.Name)
	})
}

// given is the value of a variable before it is converted to its type.
func (s *scope) given(v *module.Variable) cty.Value {
	switch {
	case s.call == nil && s.run.evaluator.bitOf(v.Name) != 0:
		return s.run.read(v.Name)
	case s.call == nil && s.run.evaluator.anySettings:
		return cty.DynamicVal
	case s.call == nil:
		s.run.current.reads |= ownVariables
	case s.call.Arguments[v.Name] != nil:
		s.parent.repetition("module."+s.call.Name, s.call.Repetition) // each.value has read what for_each has
		return s.parent.value(s.call.Arguments[v.Name].Expr, s.names)
	}

	if v.Default == nil {
		return cty.DynamicVal
	}
	return s.value(v.Default.Expr, noNames())
}

// callArguments finds the failures in a module block, a remote one too.
func (s *scope) callArguments(c *module.Call) *result {
	return s.declare(c.Block, "module."+c.Name, itsValidations, func() cty.Value {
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
	s.run.spend(stepsPerBlock)
	return &scope{
		run: s.run, module: c.Module, parent: s, call: c, names: i.names, position: s.position + i.position,
		path: s.path + c.Name + strconv.Quote(i.key), prefix: s.prefix + "module." + c.Name + ".",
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

// outputs is the value of module.NAME. Only a wanted output is evaluated, if there is
// one, because the others may depend on the caller.
func (s *scope) outputs(c *module.Call, wanted string) cty.Value {
	instances, known := s.instances("module."+c.Name, c.Repetition)
	if c.Module == nil {
		return s.callArguments(c).value // unknown, but made from what these read
	}
	if !known {
		return cty.DynamicVal
	}

	var values []cty.Value
	for _, i := range instances {
		child := s.child(c, i)
		fields := map[string]cty.Value{}
		for _, o := range c.Module.Outputs {
			if c.Repeated() || cmp.Or(wanted, o.Name) == o.Name {
				fields[o.Name] = child.output(o).value
			}
		}
		values = append(values, cty.ObjectVal(fields))
	}
	return gather(c.Repetition, instances, values)
}

// resolve returns the value that a reference begins with, and its remaining steps.
func (s *scope) resolve(t hcl.Traversal, names *hcl.EvalContext) (cty.Value, hcl.Traversal) {
	root := t.RootName()
	for ; names != nil; names = names.Parent() {
		if v, bound := names.Variables[root]; bound {
			if s.run.assumed != nil && names.Variables[settable+root] != cty.NilVal {
				s.run.current.reads |= ownVariables
			}
			return v, t[1:]
		}
	}

	name := shape.StepName(t, 1)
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
			return s.outputs(c, shape.StepName(t, 2)), t[2:]
		}
	case "path":
		if name == "module" {
			return cty.StringVal(s.module.Dir), t[2:]
		}
	case "data":
		if r := s.module.DataSource(name, shape.StepName(t, 2)); r != nil {
			return s.resource(r).value, t[3:]
		}
	default:
		if r := s.module.Resource(root, name); r != nil {
			return s.resource(r).value, t[2:]
		}
	}
	return cty.DynamicVal, nil
}

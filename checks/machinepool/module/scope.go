package module

import (
	"maps"

	"github.com/hashicorp/hcl/v2"
	"github.com/hashicorp/hcl/v2/hclsyntax"
	"github.com/zclconf/go-cty/cty"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/internal/language"
)

// Scope evaluates the expressions of one module. Anything that is not known before an apply (inputs
// without a given value, resources, data sources, remote modules, unknown functions) is an unknown
// value. So is an expression that fails to evaluate, so that a known result is always right. A Scope is
// not safe for concurrent use.
type Scope struct {
	Module *Module

	// base is set if Derive made this scope by changing some inputs of another. inputs then holds only
	// those. Whatever does not depend on them is evaluated by base, whose cache is thus shared.
	base   *Scope
	inputs map[string]cty.Value
	// symbolCache holds the values of locals and module calls. evaluating holds those in progress, to
	// detect cycles.
	symbolCache map[string]cty.Value
	evaluating  map[string]bool
	children    map[string]*Scope
	// exprCache holds the values of expressions that use no iterator.
	exprCache map[hclsyntax.Expression]cty.Value
}

// NewScope returns a scope in which the given inputs are known.
func NewScope(m *Module, inputs map[string]cty.Value) *Scope {
	return &Scope{
		Module: m, inputs: inputs, symbolCache: map[string]cty.Value{}, evaluating: map[string]bool{},
		children: map[string]*Scope{}, exprCache: map[hclsyntax.Expression]cty.Value{},
	}
}

// Value evaluates an expression. extra defines additional names, such as each or an iterator.
func (s *Scope) Value(expr hclsyntax.Expression, extra map[string]cty.Value) cty.Value {
	if expr == nil {
		return cty.DynamicVal
	}
	if literal, ok := expr.(*hclsyntax.LiteralValueExpr); ok {
		return literal.Val
	}
	if s.canUseBaseValue(expr) {
		return s.base.Value(expr, extra)
	}
	// Do not cache a result that depends on extra, or that a cycle may have cut short.
	if len(s.evaluating) > 0 || s.Module.dependenciesOf(expr).refersToAny(extra) {
		return s.evaluate(expr, extra)
	}
	v, ok := s.exprCache[expr]
	if !ok {
		v = s.evaluate(expr, nil)
		s.exprCache[expr] = v
	}
	return v
}

func (s *Scope) evaluate(expr hclsyntax.Expression, extra map[string]cty.Value) cty.Value {
	uses := s.Module.dependenciesOf(expr)
	ctx := languageContext.NewChild()
	ctx.Variables, ctx.Functions = s.variables(uses.references, extra), uses.unknownFunctions
	v, diags := expr.Value(ctx)
	if diags.HasErrors() || language.Oversized(v) {
		return cty.DynamicVal
	}
	v, _ = v.UnmarkDeep()
	return v
}

// variables returns the variables of an hcl.EvalContext. HCL takes local.a for the attribute a of an
// object named local, so this builds such objects, with only the attributes that the references name.
func (s *Scope) variables(references []hcl.Traversal, extra map[string]cty.Value) map[string]cty.Value {
	out := map[string]cty.Value{}
	attributesByRoot := map[string]map[string]cty.Value{}
	for _, t := range references {
		root := t.RootName()
		if _, ok := extra[root]; ok {
			continue
		}
		name := StepName(t, 1)
		value, supported := s.reference(root, name)
		if !supported || name == "" {
			out[root] = cty.DynamicVal
			continue
		}
		if attributesByRoot[root] == nil {
			attributesByRoot[root] = map[string]cty.Value{}
		}
		attributesByRoot[root][name] = value
	}
	for root, attributes := range attributesByRoot {
		if _, isUnknown := out[root]; !isUnknown {
			out[root] = cty.ObjectVal(attributes)
		}
	}
	maps.Copy(out, extra)
	return out
}

// reference evaluates var.x, local.x, module.x or path.x. supported is false for any other root.
func (s *Scope) reference(root, name string) (value cty.Value, supported bool) {
	switch root {
	case "var":
		return s.Input(name), true
	case "local":
		return s.local(name), true
	case "module":
		return s.moduleOutputs(name), true
	case "path":
		if name == "module" {
			return cty.StringVal(s.Module.Dir), true
		}
		return cty.UnknownVal(cty.String), true
	}
	return cty.DynamicVal, false
}

// StepName returns the attribute name or string key at step i of a traversal, or "".
func StepName(t hcl.Traversal, i int) string {
	if i >= len(t) {
		return ""
	}
	switch step := t[i].(type) {
	case hcl.TraverseAttr:
		return step.Name
	case hcl.TraverseIndex:
		if step.Key.IsKnown() && !step.Key.IsNull() && step.Key.Type() == cty.String {
			return step.Key.AsString()
		}
	}
	return ""
}

func (s *Scope) local(name string) cty.Value {
	if s.base != nil && !s.dependsOnChangedInputs("local", name) {
		return s.base.local(name)
	}
	if v, ok := s.symbolCache[name]; ok {
		return v
	}
	l := s.Module.Local(name)
	if l == nil || s.evaluating[name] {
		return cty.DynamicVal
	}
	s.evaluating[name] = true
	v := s.Value(l.Expr, nil)
	delete(s.evaluating, name)
	s.symbolCache[name] = v
	return v
}

func (s *Scope) moduleOutputs(name string) cty.Value {
	if s.base != nil && !s.dependsOnChangedInputs("module", name) {
		return s.base.moduleOutputs(name)
	}
	c := s.Module.Call(name)
	key := "module." + name
	if c == nil || c.Module == nil || c.Repeated() || s.evaluating[key] {
		return cty.DynamicVal
	}
	if v, ok := s.symbolCache[key]; ok {
		return v
	}
	s.evaluating[key] = true
	defer delete(s.evaluating, key)
	inner := s.Child(c)
	outputs := map[string]cty.Value{}
	for _, o := range c.Module.Outputs {
		if o.Value != nil {
			outputs[o.Name] = inner.Value(o.Value.Expr, nil)
		}
	}
	s.symbolCache[key] = cty.ObjectVal(outputs)
	return s.symbolCache[key]
}

// Child returns the scope of a called module, with the arguments of the call as
// inputs and the defaults of what it does not pass.
func (s *Scope) Child(c *Call) *Scope {
	if inner := s.children[c.Name]; inner != nil {
		return inner
	}
	if s.base != nil {
		s.children[c.Name] = s.deriveChild(c)
		return s.children[c.Name]
	}
	inputs := Defaults(c.Module)
	for name, a := range c.Arguments {
		inputs[name] = s.callArgument(a.Expr)
	}
	s.children[c.Name] = NewScope(c.Module, inputs)
	return s.children[c.Name]
}

func (s *Scope) callArgument(x hclsyntax.Expression) cty.Value {
	return s.Value(x, map[string]cty.Value{"each": cty.DynamicVal, "count": cty.DynamicVal})
}

// languageContext holds the functions of the language. It is never changed.
var languageContext = &hcl.EvalContext{Functions: language.Functions}

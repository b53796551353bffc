package module

import (
	"maps"
	"slices"
	"strings"

	"github.com/hashicorp/hcl/v2"
	"github.com/hashicorp/hcl/v2/ext/typeexpr"
	"github.com/hashicorp/hcl/v2/hclsyntax"
	"github.com/zclconf/go-cty/cty"
	"github.com/zclconf/go-cty/cty/convert"
	"github.com/zclconf/go-cty/cty/function"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/internal/language"
)

// Scope evaluates expressions of one module. What is not known before an apply
// (inputs without a given value, resources, data, remote modules, unknown
// functions) is an unknown value; what cannot be evaluated is unknown too, so
// that a known result is always right. A Scope is not safe for concurrent use.
type Scope struct {
	Module *Module

	// base has the same values where they do not follow the inputs; nil without one.
	base     *Scope
	inputs   map[string]cty.Value
	locals   map[string]cty.Value
	active   map[string]bool
	children map[string]*Scope
	// values are results without further names.
	values map[hclsyntax.Expression]cty.Value
}

// NewScope returns a scope in which the given inputs are known.
func NewScope(m *Module, inputs map[string]cty.Value) *Scope {
	return &Scope{
		Module: m, inputs: inputs, locals: map[string]cty.Value{}, active: map[string]bool{},
		children: map[string]*Scope{}, values: map[hclsyntax.Expression]cty.Value{},
	}
}

// Value evaluates an expression; extra holds names such as each or an iterator.
func (s *Scope) Value(expr hclsyntax.Expression, extra map[string]cty.Value) cty.Value {
	if expr == nil {
		return cty.DynamicVal
	}
	if literal, ok := expr.(*hclsyntax.LiteralValueExpr); ok {
		return literal.Val
	}
	if s.shares(expr) {
		return s.base.Value(expr, extra)
	}
	if len(s.active) > 0 || s.Module.usesOf(expr).any(extra) {
		return s.evaluate(expr, extra)
	}
	v, ok := s.values[expr]
	if !ok {
		v = s.evaluate(expr, nil)
		s.values[expr] = v
	}
	return v
}

func (s *Scope) evaluate(expr hclsyntax.Expression, extra map[string]cty.Value) cty.Value {
	uses := s.Module.usesOf(expr)
	ctx := languageContext.NewChild()
	ctx.Variables, ctx.Functions = s.variables(uses.references, extra), uses.unknown
	v, diags := expr.Value(ctx)
	if diags.HasErrors() || language.Oversized(v) {
		return cty.DynamicVal
	}
	v, _ = v.UnmarkDeep()
	return v
}

// uses is what an expression needs to be evaluated.
type uses struct {
	references []hcl.Traversal
	unknown    map[string]function.Function
}

// any reports whether an expression refers to one of the names.
func (u uses) any(names map[string]cty.Value) bool {
	return len(names) > 0 && slices.ContainsFunc(u.references, func(t hcl.Traversal) bool {
		_, ok := names[t.RootName()]
		return ok
	})
}

// Forget drops what evaluations remember of the module and of those that it calls.
func (m *Module) Forget() {
	m.Walk(func(m *Module) { m.uses.Clear() })
}

// usesOf looks at an expression once for all scopes.
func (m *Module) usesOf(expr hclsyntax.Expression) uses {
	if known, ok := m.uses.Load(expr); ok {
		return known.(uses)
	}
	u := uses{expr.Variables(), unknownFunctions(expr)}
	m.uses.Store(expr, u)
	return u
}

// variables gathers what is referred to, and nothing else.
func (s *Scope) variables(references []hcl.Traversal, extra map[string]cty.Value) map[string]cty.Value {
	out := map[string]cty.Value{}
	groups := map[string]map[string]cty.Value{}
	for _, t := range references {
		root := t.RootName()
		if _, ok := extra[root]; ok {
			continue
		}
		name := attributeName(t, 1)
		value, grouped := s.reference(root, name)
		if !grouped || name == "" {
			out[root] = cty.DynamicVal
			continue
		}
		if groups[root] == nil {
			groups[root] = map[string]cty.Value{}
		}
		groups[root][name] = value
	}
	for root, group := range groups {
		if _, whole := out[root]; !whole {
			out[root] = cty.ObjectVal(group)
		}
	}
	maps.Copy(out, extra)
	return out
}

// reference evaluates var.x, local.x, module.x and path.x.
func (s *Scope) reference(root, name string) (value cty.Value, grouped bool) {
	switch root {
	case "var":
		return s.Input(name), true
	case "local":
		return s.local(name), true
	case "module":
		return s.child(name), true
	case "path":
		if name == "module" {
			return cty.StringVal(s.Module.Dir), true
		}
		return cty.UnknownVal(cty.String), true
	}
	return cty.DynamicVal, false
}

// attributeName is the name of the step at an index of a traversal.
func attributeName(t hcl.Traversal, i int) string {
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

// Input is the value of an input variable: the given one, else unknown.
func (s *Scope) Input(name string) cty.Value {
	v := s.Module.Variable(name)
	if v == nil {
		return cty.DynamicVal
	}
	typ, defaults := v.constraint()
	value, given := s.inputs[name]
	switch {
	case !given && s.base != nil:
		return s.base.Input(name)
	case !given:
		return cty.UnknownVal(typ.WithoutOptionalAttributesDeep())
	case value.IsNull() && v.Nullable != nil:
		value = v.instead()
	}
	if defaults != nil && !value.IsNull() && value.IsKnown() {
		value = defaults.Apply(value)
	}
	converted, err := convert.Convert(value, typ)
	if err != nil {
		// No plan gets this far; the value tells more than nothing does.
		return value
	}
	return converted
}

// constraint reads the type of an input, to which values are converted; an absent
// or unreadable one is "any".
func constraint(a *hclsyntax.Attribute) (cty.Type, *typeexpr.Defaults) {
	if a == nil {
		return cty.DynamicPseudoType, nil
	}
	typ, defaults, diags := typeexpr.TypeConstraintWithDefaults(a.Expr)
	if diags.HasErrors() {
		return cty.DynamicPseudoType, nil
	}
	return typ, defaults
}

// local evaluates a named value once; a cycle yields an unknown value.
func (s *Scope) local(name string) cty.Value {
	if s.base != nil && !s.follows("local", name) {
		return s.base.local(name)
	}
	if v, ok := s.locals[name]; ok {
		return v
	}
	l := s.Module.Local(name)
	if l == nil || s.active[name] {
		return cty.DynamicVal
	}
	s.active[name] = true
	v := s.Value(l.Expr, nil)
	delete(s.active, name)
	s.locals[name] = v
	return v
}

// child evaluates a module call to the object of its outputs.
func (s *Scope) child(name string) cty.Value {
	if s.base != nil && !s.follows("module", name) {
		return s.base.child(name)
	}
	c := s.Module.Call(name)
	key := "module." + name
	if c == nil || c.Module == nil || c.Repeated() || s.active[key] {
		return cty.DynamicVal
	}
	if v, ok := s.locals[key]; ok {
		return v
	}
	s.active[key] = true
	defer delete(s.active, key)
	inner := s.Child(c)
	outputs := map[string]cty.Value{}
	for _, o := range c.Module.Outputs {
		if o.Value != nil {
			outputs[o.Name] = inner.Value(o.Value.Expr, nil)
		}
	}
	s.locals[key] = cty.ObjectVal(outputs)
	return s.locals[key]
}

// Child returns the scope of a called module, with the arguments of the call as
// inputs and the defaults of what it does not pass.
func (s *Scope) Child(c *Call) *Scope {
	if inner := s.children[c.Name]; inner != nil {
		return inner
	}
	if s.base != nil {
		s.children[c.Name] = s.derived(c)
		return s.children[c.Name]
	}
	inputs := Defaults(c.Module)
	for name, a := range c.Arguments {
		inputs[name] = s.argument(a.Expr)
	}
	s.children[c.Name] = NewScope(c.Module, inputs)
	return s.children[c.Name]
}

// argument is what a call passes, whichever of its instances is meant.
func (s *Scope) argument(x hclsyntax.Expression) cty.Value {
	return s.Value(x, map[string]cty.Value{"each": cty.DynamicVal, "count": cty.DynamicVal})
}

// instead is what null stands for where an input refuses it: the default.
func (v *Variable) instead() cty.Value {
	null := cty.NullVal(cty.DynamicPseudoType)
	if accepted, diags := v.Nullable.Expr.Value(nil); diags.HasErrors() || accepted.Type() != cty.Bool || accepted.True() || v.Default == nil {
		return null
	}
	if value, diags := v.Default.Expr.Value(nil); !diags.HasErrors() {
		return value
	}
	return null
}

// Defaults returns the default values of the inputs that have one.
func Defaults(m *Module) map[string]cty.Value {
	out := map[string]cty.Value{}
	for _, v := range m.Variables {
		if v.Default == nil {
			continue
		}
		if value, diags := v.Default.Expr.Value(nil); !diags.HasErrors() {
			out[v.Name] = value
		}
	}
	return out
}

// languageContext holds the functions of the language. It is never changed.
var languageContext = &hcl.EvalContext{Functions: language.Functions}

// unknownFunctions are those that the table lacks, among them the functions of
// providers, so that calling one is no error but an unknown value.
func unknownFunctions(expr hclsyntax.Expression) map[string]function.Function {
	w := &functionWalker{}
	_ = hclsyntax.Walk(expr, w)
	return w.unknown
}

type functionWalker struct{ unknown map[string]function.Function }

// Enter looks at one node.
func (w *functionWalker) Enter(n hclsyntax.Node) hcl.Diagnostics {
	call, ok := n.(*hclsyntax.FunctionCallExpr)
	if !ok {
		return nil
	}
	if _, known := language.Functions[call.Name]; !known {
		if w.unknown == nil {
			w.unknown = map[string]function.Function{}
		}
		w.unknown[call.Name] = language.UnknownFunc(cty.DynamicPseudoType)
	}
	return nil
}

// Exit leaves a node.
func (w *functionWalker) Exit(hclsyntax.Node) hcl.Diagnostics { return nil }

// KnownFunction reports whether the language has a function of this name;
// functions of providers are never known.
func KnownFunction(name string) bool {
	_, ok := language.Functions[strings.TrimPrefix(name, "core::")]
	return ok
}

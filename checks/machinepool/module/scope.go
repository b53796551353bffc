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

// Scope evaluates the expressions of one module. Anything that is not known before an apply (inputs
// without a given value, resources, data sources, remote modules, unknown functions) is an unknown
// value. So is an expression that fails to evaluate, so that a known result is always right. A Scope is
// not safe for concurrent use.
type Scope struct {
	Module *Module

	// base is the scope that this one copies with some inputs changed, or nil. It answers for all that
	// is unaffected.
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

// exprDependencies holds the references and unknown functions that an expression uses.
type exprDependencies struct {
	references       []hcl.Traversal
	unknownFunctions map[string]function.Function
}

func (u exprDependencies) refersToAny(names map[string]cty.Value) bool {
	return len(names) > 0 && slices.ContainsFunc(u.references, func(t hcl.Traversal) bool {
		_, ok := names[t.RootName()]
		return ok
	})
}

// Forget clears the evaluation caches of the module and of the modules that it calls.
func (m *Module) Forget() {
	m.Walk(func(m *Module) { m.dependencyCache.Clear() })
}

func (m *Module) dependenciesOf(expr hclsyntax.Expression) exprDependencies {
	if known, ok := m.dependencyCache.Load(expr); ok {
		return known.(exprDependencies)
	}
	u := exprDependencies{expr.Variables(), unknownFunctions(expr)}
	m.dependencyCache.Store(expr, u)
	return u
}

// variables returns the variables of an hcl.EvalContext for the given references. It evaluates only
// what they refer to.
func (s *Scope) variables(references []hcl.Traversal, extra map[string]cty.Value) map[string]cty.Value {
	out := map[string]cty.Value{}
	membersByRoot := map[string]map[string]cty.Value{}
	for _, t := range references {
		root := t.RootName()
		if _, ok := extra[root]; ok {
			continue
		}
		name := attributeName(t, 1)
		value, supported := s.reference(root, name)
		if !supported || name == "" {
			out[root] = cty.DynamicVal
			continue
		}
		if membersByRoot[root] == nil {
			membersByRoot[root] = map[string]cty.Value{}
		}
		membersByRoot[root][name] = value
	}
	for root, members := range membersByRoot {
		if _, isUnknown := out[root]; !isUnknown {
			out[root] = cty.ObjectVal(members)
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

// attributeName returns the attribute name or string key at step i of a traversal, or "".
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

// Input returns the given value of an input variable, converted to its type, or else an unknown value.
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
		value = v.valueForNull()
	}
	if defaults != nil && !value.IsNull() && value.IsKnown() {
		value = defaults.Apply(value)
	}
	converted, err := convert.Convert(value, typ)
	if err != nil {
		// Terraform would reject this value. It is still more useful than an unknown value.
		return value
	}
	return converted
}

// parseTypeConstraint parses the type argument of a variable. An absent or invalid type is "any".
func parseTypeConstraint(a *hclsyntax.Attribute) (cty.Type, *typeexpr.Defaults) {
	if a == nil {
		return cty.DynamicPseudoType, nil
	}
	typ, defaults, diags := typeexpr.TypeConstraintWithDefaults(a.Expr)
	if diags.HasErrors() {
		return cty.DynamicPseudoType, nil
	}
	return typ, defaults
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

// valueForNull returns the value of a variable that is passed null: its default if it has `nullable =
// false`, or else null.
func (v *Variable) valueForNull() cty.Value {
	null := cty.NullVal(cty.DynamicPseudoType)
	nullable, diags := v.Nullable.Expr.Value(nil)
	if diags.HasErrors() || nullable.Type() != cty.Bool || nullable.True() || v.Default == nil {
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

// unknownFunctions returns a stub for each function in expr that is not implemented here, such as a
// provider's. The stub returns an unknown value instead of failing.
func unknownFunctions(expr hclsyntax.Expression) map[string]function.Function {
	w := &functionWalker{}
	_ = hclsyntax.Walk(expr, w)
	return w.unknown
}

type functionWalker struct{ unknown map[string]function.Function }

// Enter adds a stub if n calls an unknown function.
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

// Exit implements hclsyntax.Walker.
func (w *functionWalker) Exit(hclsyntax.Node) hcl.Diagnostics { return nil }

// KnownFunction reports whether the language has a function of this name;
// functions of providers are never known.
func KnownFunction(name string) bool {
	_, ok := language.Functions[strings.TrimPrefix(name, "core::")]
	return ok
}

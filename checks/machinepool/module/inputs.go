package module

import (
	"github.com/hashicorp/hcl/v2/ext/typeexpr"
	"github.com/hashicorp/hcl/v2/hclsyntax"
	"github.com/zclconf/go-cty/cty"
	"github.com/zclconf/go-cty/cty/convert"
)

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

package flow

import (
	"github.com/hashicorp/hcl/v2/hclsyntax"
	"github.com/zclconf/go-cty/cty"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/provider"
)

// Setting is one place where an argument is written.
type Setting struct {
	// Value is evaluated with only the given inputs. Usual also assumes the defaults of user variables.
	// Either may be unknown.
	Value, Usual cty.Value
	// Unset is true if the value is null, or null by default.
	Unset bool
	// Taint holds the inputs that the setting depends on, even under ignore_changes.
	Taint Taint
	// Expr is nil if the setting is an attribute inside a larger expression.
	Expr hclsyntax.Expression
	// Attribute is where it is written.
	Attribute *hclsyntax.Attribute
	// Root is true in the root module.
	Root bool
}

// Settings returns every place where the argument at a dotted path is written.
func (n *Node) Settings(path string) []Setting {
	var out []Setting
	for _, p := range n.argumentSites(path) {
		s := Setting{Value: p.valueWithFixedInputs(), Usual: p.valueWithDefaults(), Unset: p.isUnset(), Attribute: p.attribute, Root: p.instance.parent == nil}
		s.Taint = p.taints().totalTaint()
		if len(p.subpath) == 0 {
			s.Expr = p.expr
		}
		out = append(out, s)
	}
	return out
}

// Encodes returns the encoding that a user data argument expects. ok is false if that depends on an
// unknown value.
func (n *Node) Encodes(p provider.Payload) (enc provider.Encoding, ok bool) {
	encodingArgument, defaultEncoding := p.SwitchedBy, p.Encoding
	if encodingArgument == "" {
		return defaultEncoding, true
	}
	selectsBase64 := hasOneOfValues(n.argumentSites(encodingArgument), []string{"base64"}, string(defaultEncoding))
	switch selectsBase64 {
	case Yes:
		return provider.Base64, true
	case No:
		return defaultEncoding, true
	}
	return "", false
}

// Scalar returns a scalar as text. known is false for null and unknown values.
func Scalar(v cty.Value) (text string, known bool) {
	if !v.IsWhollyKnown() || v.IsNull() {
		return "", false
	}
	return textOf(v), true
}

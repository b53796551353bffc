package flow

import (
	"math/big"
	"slices"
	"strconv"
	"strings"

	"github.com/hashicorp/hcl/v2/hclsyntax"
	"github.com/zclconf/go-cty/cty"
	"github.com/zclconf/go-cty/cty/convert"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/module"
)

// place is where an argument of the table stands in a body.
type place struct {
	instance *instance
	env      *env
	expr     hclsyntax.Expression
	// rest are steps below the expression: keys of an object value.
	rest []string
	// attribute is where the argument or the object with it is written.
	attribute *hclsyntax.Attribute
	// sure is how certain the block around it is there.
	sure Certainty
}

// value evaluates the place with nothing but the given inputs.
func (p place) value() cty.Value { return p.in(p.instance.strict) }

// usual evaluates the place with user variables at their defaults.
func (p place) usual() cty.Value { return p.in(p.instance.likely) }

// unset reports an argument that is null, also because a user variable is null
// by default: that is as if it were not written.
func (p place) unset() bool {
	v := p.settled()
	return v.IsKnown() && v.IsNull()
}

// settled evaluates the place with user variables at their defaults where the
// given inputs do not decide.
func (p place) settled() cty.Value {
	if v := p.value(); v.IsWhollyKnown() {
		return v
	}
	return p.usual()
}

func (p place) in(s *module.Scope) cty.Value {
	v := p.env.evaluate(s, p.expr)
	for _, name := range p.rest {
		v = child(v, name)
	}
	return v
}

func isListOfOne(v cty.Value) bool {
	if !v.IsKnown() || v.IsNull() {
		return false
	}
	isList := v.Type().IsTupleType() || v.Type().IsListType()
	return isList && v.LengthInt() == 1
}

func child(v cty.Value, name string) cty.Value {
	for isListOfOne(v) {
		v = v.Index(cty.NumberIntVal(0))
	}
	switch {
	case v.IsNull():
		return cty.NullVal(cty.DynamicPseudoType)
	case !v.IsKnown():
		return cty.DynamicVal
	case v.Type().IsObjectType() && v.Type().HasAttribute(name):
		return v.GetAttr(name)
	case v.Type().IsMapType():
		if has := v.HasIndex(cty.StringVal(name)); has.IsKnown() && has.True() {
			return v.Index(cty.StringVal(name))
		}
	case !v.Type().IsObjectType():
		return cty.DynamicVal
	}
	return cty.NullVal(cty.DynamicPseudoType)
}

// set lists the places where an argument has a value.
func (n *Node) set(path string) []place {
	return slices.DeleteFunc(n.places(path), place.unset)
}

// places finds an argument of the table in the resource.
func (n *Node) places(path string) []place {
	return findPlaces(n.instance, n.bound(), n.resource.Block.Body, strings.Split(path, "."), Yes)
}

func findPlaces(i *instance, e *env, b *hclsyntax.Body, path []string, sure Certainty) []place {
	name := path[0]
	if a := b.Attributes[name]; a != nil {
		return []place{{instance: i, env: e, expr: a.Expr, rest: path[1:], attribute: a, sure: sure}}
	}
	var out []place
	for _, block := range module.Blocks(b, name) {
		if len(path) == 1 {
			break
		}
		for _, t := range i.turns(e, block.Dynamic) {
			out = append(out, findPlaces(i, t.env, block.Body, path[1:], min(sure, t.sure))...)
		}
	}
	return out
}

// textOf is a scalar as text, "" for anything else.
func textOf(v cty.Value) string {
	if v.Type() == cty.Number && v.IsKnown() && !v.IsNull() {
		// The general way allows for any precision and takes long.
		if n, exact := v.AsBigFloat().Int64(); exact == big.Exact {
			return strconv.FormatInt(n, 10)
		}
	}
	s, err := convert.Convert(v, cty.String)
	if err != nil || s.IsNull() || !s.IsKnown() {
		return ""
	}
	return s.AsString()
}

func splitPath(path string) []string { return strings.Split(path, ".") }

func keyOfPosition(n int) string { return strconv.Itoa(n) }

// Argument is what an argument of the table follows, without what ignore_changes
// holds back; "*" stands for all arguments.
func (n *Node) Argument(path string) Taint { return argumentIn(n.effective(), path) }

func argumentIn(v *Value, path string) Taint {
	if path == "*" {
		return v.total()
	}
	return v.at(strings.Split(path, ".")...).total()
}

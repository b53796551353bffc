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

// argumentSite is one place where a resource's argument is written. An argument in a repeated block has
// several. env binds the iterators of the enclosing blocks.
//
// The argument launch_template.version may be written in a block or in a value:
//
//	launch_template { version = "3" }       expr is "3"
//	launch_template = [{ version = "3" }]   expr is the list, and subpath is ["version"]
type argumentSite struct {
	instance *moduleInstance
	env      *env
	expr     hclsyntax.Expression
	// subpath holds the keys that lead from expr, if it is an object, to the argument.
	subpath []string
	// attribute is where the argument or the object with it is written.
	attribute *hclsyntax.Attribute
	// blockExists is how certain it is that the enclosing block is generated.
	blockExists Certainty
}

// taints returns the inputs on which the argument depends, as in taint analysis, even if ignore_changes covers it.
func (site argumentSite) taints() *Value {
	return site.instance.taintsOf(site.env, site.expr).atPath(site.subpath...)
}

// valueWithFixedInputs evaluates the argument. Variables are unknown, unless the analysis gives them a value.
func (site argumentSite) valueWithFixedInputs() cty.Value {
	return site.valueIn(site.instance.fixedInputsScope)
}

// valueWithDefaults also assumes that the user leaves the module's variables at their defaults.
func (site argumentSite) valueWithDefaults() cty.Value {
	return site.valueIn(site.instance.userDefaultsScope)
}

// isUnset reports whether the argument is null, or null by default, which is the same as absent.
func (site argumentSite) isUnset() bool {
	v := site.likelyValue()
	return v.IsKnown() && v.IsNull()
}

// likelyValue returns valueWithFixedInputs if that is known, or else valueWithDefaults.
func (site argumentSite) likelyValue() cty.Value {
	if v := site.valueWithFixedInputs(); v.IsWhollyKnown() {
		return v
	}
	return site.valueWithDefaults()
}

func (site argumentSite) valueIn(s *module.Scope) cty.Value {
	v := site.env.evaluate(s, site.expr)
	for _, name := range site.subpath {
		v = attributeValue(v, name)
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

// attributeValue returns an attribute of v, or null if v lacks it. It first unwraps a list of one
// element, which is how a nested block appears.
func attributeValue(v cty.Value, name string) cty.Value {
	for isListOfOne(v) {
		v = v.Index(cty.NumberIntVal(0))
	}
	absent, unknown := cty.NullVal(cty.DynamicPseudoType), cty.DynamicVal
	switch {
	case v.IsNull():
		return absent
	case !v.IsKnown():
		return unknown
	case v.Type().IsObjectType():
		if v.Type().HasAttribute(name) {
			return v.GetAttr(name)
		}
		return absent
	case v.Type().IsMapType():
		if has := v.HasIndex(cty.StringVal(name)); has.IsKnown() && has.True() {
			return v.Index(cty.StringVal(name))
		}
		return absent
	}
	return unknown
}

func (n *Node) nonNullSites(path string) []argumentSite {
	return slices.DeleteFunc(n.argumentSites(path), argumentSite.isUnset)
}

func (n *Node) argumentSites(path string) []argumentSite {
	return findArgumentSites(n.instance, n.iteratorEnv(), n.resource.Block.Body, strings.Split(path, "."), Yes)
}

// findArgumentSites follows a path through nested blocks. A dynamic block may generate several blocks or
// none, so a site is only as certain as the least certain block around it.
func findArgumentSites(i *moduleInstance, e *env, b *hclsyntax.Body, path []string, blockExists Certainty) []argumentSite {
	name := path[0]
	if a := b.Attributes[name]; a != nil {
		return []argumentSite{{instance: i, env: e, expr: a.Expr, subpath: path[1:], attribute: a, blockExists: blockExists}}
	}
	if len(path) == 1 {
		return nil // A block of this name is no argument.
	}

	var out []argumentSite
	for _, block := range module.Blocks(b, name) {
		for _, generated := range i.blockInstances(e, block.Dynamic) {
			out = append(out, findArgumentSites(i, generated.env, block.Body, path[1:], min(blockExists, generated.exists))...)
		}
	}
	return out
}

// textOf returns a known scalar as text, or "" for any other value.
func textOf(v cty.Value) string {
	if v.Type() == cty.Number && v.IsKnown() && !v.IsNull() {
		// This is faster than convert.Convert, which supports any precision.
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

func indexKey(n int) string { return strconv.Itoa(n) }

// Argument returns what an argument depends on, without the parts in ignore_changes. "*" means all
// arguments.
func (n *Node) Argument(path string) Taint { return taintAtPath(n.effectiveArguments(), path) }

func taintAtPath(v *Value, path string) Taint {
	if path == "*" {
		return v.totalTaint()
	}
	return v.atPath(strings.Split(path, ".")...).totalTaint()
}

package flow

import (
	"maps"
	"slices"
	"strconv"

	"github.com/hashicorp/hcl/v2"
	"github.com/hashicorp/hcl/v2/hclsyntax"
	"github.com/zclconf/go-cty/cty"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/module"
)

// blockInstance is one block that a nested or dynamic block generates, with its iterator bound.
type blockInstance struct {
	env    *env
	exists Certainty
}

// iterationLimit is the most iterations of a block or list that are analyzed separately.
const iterationLimit = 20

// blockInstances returns one instance for a static block (dynamic is nil), and one for each element of
// a dynamic block. If their number is unknown or too large, one instance stands for all. Each iterator
// is bound to its taints, the module inputs that it depends on, and if possible to its actual value.
//
// This block has one instance, in which made.value depends on var.s and made.key does not:
//
//	dynamic "made" {
//	  for_each = { k = var.s }
//	  content { ... }
//	}
func (i *moduleInstance) blockInstances(e *env, dynamic *hclsyntax.Block) []blockInstance {
	if dynamic == nil {
		return []blockInstance{{e, Yes}}
	}

	forEach := argumentExpr(dynamic.Body, "for_each")
	count, exists := i.countElements(e, forEach)
	if exists == No {
		return nil
	}

	list := i.taintsOf(e, forEach)
	name := iteratorName(dynamic)
	if count == 0 || count > iterationLimit { // A count of 0 is unknown.
		bound := e.bind(name, iteratorValue(list, list.element()))
		bound.forEach = forEach
		return []blockInstance{{bound, exists}}
	}

	out := make([]blockInstance, count)
	for k := range out {
		bound := e.bind(name, iteratorValue(list, list.nth(k)))
		bound.forEach = forEach
		bound.concreteValue = func(s *module.Scope) cty.Value { return nthIterator(e.evaluate(s, forEach), k) }
		out[k] = blockInstance{bound, exists}
	}
	return out
}

func iteratorName(b *hclsyntax.Block) string {
	if x := argumentExpr(b.Body, "iterator"); x != nil {
		if k := hcl.ExprAsKeyword(x); k != "" {
			return k
		}
	}
	return b.Labels[0]
}

// iteratorValue returns the taints of a dynamic block's iterator, which has a key and a value.
func iteratorValue(list, item *Value) *Value {
	keysAndLength := list.ownTaint // an input that changes those also changes which item is visited
	return &Value{fields: map[string]*Value{"key": valueWithTaint(keysAndLength), "value": item.withTaint(keysAndLength)}}
}

// nth returns the taints of the k-th element in Terraform's iteration order: a list by index, and a map by
// sorted key. If it is unknown which element that is, it returns the taints of all elements combined.
func (v *Value) nth(k int) *Value {
	if f := v.fields[strconv.Itoa(k)]; f != nil && v.isList {
		return f
	}
	isMapWithKnownKeys := !v.isList && v.anyElement == nil
	if keys := slices.Sorted(maps.Keys(v.fields)); isMapWithKnownKeys && k < len(keys) {
		return v.fields[keys[k]]
	}
	return v.element()
}

// nthIterator returns the actual key and value of the k-th element, or an unknown value.
func nthIterator(v cty.Value, k int) cty.Value {
	if !v.IsKnown() || v.IsNull() || !v.CanIterateElements() {
		return cty.DynamicVal
	}
	for it := v.ElementIterator(); it.Next(); k-- {
		if key, value := it.Element(); k == 0 {
			return cty.ObjectVal(map[string]cty.Value{"key": key, "value": value})
		}
	}
	return cty.DynamicVal
}

// countElements returns the length of a for_each, or 0 if it is unknown, and how certain it is that
// there are elements. If the length depends on a variable that users can set, its default is tried. An empty
// default proves nothing, since a user may fill it.
func (i *moduleInstance) countElements(e *env, forEach hclsyntax.Expression) (count int, nonEmpty Certainty) {
	if n, known := lengthOf(e.evaluate(i.fixedInputsScope, forEach)); known {
		return n, ifElse(n == 0, No, Yes)
	}
	if n, known := lengthOf(e.evaluate(i.userDefaultsScope, forEach)); known && n > 0 {
		return n, Yes
	}
	return 0, Maybe
}

func lengthOf(v cty.Value) (n int, known bool) {
	if !v.IsKnown() || v.IsNull() || !v.CanIterateElements() {
		return 0, false
	}
	return v.LengthInt(), true
}

func (i *moduleInstance) hasElements(e *env, forEach hclsyntax.Expression) Certainty {
	_, nonEmpty := i.countElements(e, forEach)
	return nonEmpty
}

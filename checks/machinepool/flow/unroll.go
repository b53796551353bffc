package flow

import (
	"slices"
	"strconv"

	"github.com/hashicorp/hcl/v2/hclsyntax"
	"github.com/zclconf/go-cty/cty"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/module"
)

const (
	// attributeLimit is the most attributes of an object that are tracked separately.
	attributeLimit = 100
	// nestedIterationLimit limits the total iterations of nested loops.
	nestedIterationLimit = 8000
)

// unrollFor finds the inputs that a for expression depends on (its taints) one element at a time:
//
//	{ for k, v in { a = var.s, b = "x" } : k => v }
//
// If the body were analyzed once for an arbitrary element, every attribute of the result might depend on
// var.s. Unrolled, only a does. ok is false if the loop cannot be unrolled.
func (i *moduleInstance) unrollFor(outer *env, loop *hclsyntax.ForExpr, collectionTaints *Value) (result *Value, ok bool) {
	collection := outer.evaluate(i.fixedInputsScope, loop.CollExpr)
	count, _ := lengthOf(collection)
	if count == 0 || isTooLongToUnroll(outer, loop, count) || !canUnroll(loop, collection, collectionTaints) {
		return nil, false
	}

	result = &Value{isList: loop.KeyExpr == nil, fields: make(map[string]*Value, count)}
	variables := newLoopVariables(outer, loop, collectionTaints, count)
	elements := collection.ElementIterator()
	for index := 0; elements.Next(); index++ {
		key, _ := elements.Element()
		if !i.addIteration(result, variables.bindTo(index, key), loop) { // The key is unknown.
			return nil, false
		}
	}

	if result.isList && loop.CondExpr != nil {
		return result.asUnorderedList(), true // A dropped element shifts the later ones.
	}
	return result.collapsedIfTooLarge(), true
}

func isTooLongToUnroll(outer *env, loop *hclsyntax.ForExpr, count int) bool {
	if count*outer.nestedIterations() > nestedIterationLimit {
		return true
	}
	if loop.KeyExpr != nil { // The loop builds an object.
		return count > attributeLimit
	}
	return count > iterationLimit
}

// canUnroll accepts a loop over a constant, or one that builds an object from a collection with fixed
// keys, such as an object of settings.
func canUnroll(loop *hclsyntax.ForExpr, collection cty.Value, collectionTaints *Value) bool {
	if loop.Group { // With "k => v...", several iterations write to one key.
		return false
	}
	if collection.IsWhollyKnown() && collectionTaints.totalTaint().None() { // The collection is constant.
		return true
	}
	// The general analysis records how a list of cloud instances is filtered, and unrolling does not.
	if len(collectionTaints.listings) > 0 { // It may list instances.
		return false
	}
	buildsObject := loop.KeyExpr != nil
	hasFixedKeys := !collection.Type().IsSetType() && collectionTaints.ownTaint.None()
	return buildsObject && hasFixedKeys
}

// addIteration adds to result the element that one iteration yields, unless the loop's condition
// certainly drops it. The inputs of the condition and of the key decide which elements exist, so they
// taint the result as a whole. It returns false if the element's key is unknown.
func (i *moduleInstance) addIteration(result *Value, iteration *env, loop *hclsyntax.ForExpr) bool {
	if loop.CondExpr != nil {
		keeps, known := asBool(iteration.evaluate(i.fixedInputsScope, loop.CondExpr))
		if known && !keeps {
			return true
		}
		result.mayLackFields = result.mayLackFields || !known
		result.ownTaint = join(result.ownTaint, asIndirectDependency(i.taintsOf(iteration, loop.CondExpr).totalTaint()))
	}

	key := strconv.Itoa(len(result.fields)) // the next index of a list
	if loop.KeyExpr != nil {
		key = keyOf(iteration.evaluate(i.fixedInputsScope, loop.KeyExpr))
		result.ownTaint = join(result.ownTaint, i.taintsOf(iteration, loop.KeyExpr).totalTaint())
	}
	if key == "" {
		return false
	}

	result.fields[key] = i.taintsOf(iteration, loop.ValExpr)
	return true
}

// loopVariables binds k and v of `for k, v in collection` for each iteration.
type loopVariables struct {
	outer            *env
	loop             *hclsyntax.ForExpr
	collectionTaints *Value
	count            int
	// elementsIn is a function because the loop's body is evaluated in several scopes, each of which
	// gives the module's inputs, and so the elements, other values.
	elementsIn func(*module.Scope) []cty.Value
}

func newLoopVariables(outer *env, loop *hclsyntax.ForExpr, collectionTaints *Value, count int) loopVariables {
	elementsIn := cachePerScope(func(s *module.Scope) []cty.Value {
		return elementsOf(outer.evaluate(s, loop.CollExpr), count)
	})
	return loopVariables{outer: outer, loop: loop, collectionTaints: collectionTaints, count: count, elementsIn: elementsIn}
}

// bindTo returns the names that one iteration sees, each with its taints and its actual value.
func (l loopVariables) bindTo(index int, key cty.Value) *env {
	names := l.outer
	if l.loop.KeyVar != "" {
		names = names.bind(l.loop.KeyVar, untainted)
		names.concreteValue = func(*module.Scope) cty.Value { return key }
	}
	names = names.bind(l.loop.ValVar, l.collectionTaints.child(keyOf(key)))
	names.concreteValue = func(s *module.Scope) cty.Value { return l.elementsIn(s)[index] }
	names.iterations = l.count
	return names
}

// elementsOf returns count values, which are unknown unless the collection has as many.
func elementsOf(collection cty.Value, count int) []cty.Value {
	if n, _ := lengthOf(collection); n != count {
		return slices.Repeat([]cty.Value{cty.DynamicVal}, count)
	}
	return collection.AsValueSlice()
}

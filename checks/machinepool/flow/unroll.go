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

// unrollFor analyzes a for expression one element at a time, so that each element of the result has
// only its own taint. It returns nil unless the collection's keys are known.
func (i *moduleInstance) unrollFor(e *env, x *hclsyntax.ForExpr, collection *Value) *Value {
	evaluated := e.evaluate(i.fixedInputsScope, x.CollExpr)
	count, _ := lengthOf(evaluated)
	if count == 0 || count*e.nestedIterations() > nestedIterationLimit {
		return nil
	}
	if !canUnroll(x, collection, evaluated) {
		return nil
	}

	// Each loop variable is bound to its taint and, through concreteValue, to its actual value in any
	// scope.
	elements := cachePerScope(func(s *module.Scope) []cty.Value { return elementsOf(e.evaluate(s, x.CollExpr), count) })
	out := &Value{isList: x.KeyExpr == nil, fields: make(map[string]*Value, count)}
	it := evaluated.ElementIterator()
	for k := 0; it.Next(); k++ {
		iteration := e
		key, _ := it.Element()
		if x.KeyVar != "" {
			iteration = iteration.bind(x.KeyVar, untainted)
			iteration.concreteValue = func(*module.Scope) cty.Value { return key }
		}
		iteration = iteration.bind(x.ValVar, collection.child(keyOf(key)))
		iteration.concreteValue = func(s *module.Scope) cty.Value { return elements(s)[k] }
		iteration.iterations = count

		if !i.addIteration(out, iteration, x) {
			return nil
		}
	}

	if out.isList && x.CondExpr != nil {
		return out.asUnorderedList()
	}
	return out.collapsedIfTooLarge()
}

// canUnroll accepts a loop over a constant, or one that builds an object from a collection with fixed
// keys, such as an object of settings.
func canUnroll(x *hclsyntax.ForExpr, collection *Value, evaluated cty.Value) bool {
	makesObject := x.KeyExpr != nil
	switch {
	case x.Group, evaluated.LengthInt() > ifElse(makesObject, attributeLimit, iterationLimit):
		return false
	case evaluated.IsWhollyKnown() && collection.totalTaint().None():
		return true
	case evaluated.Type().IsSetType(), len(collection.listings) > 0:
		return false
	}
	return makesObject && collection.taint.None()
}

// addIteration adds the result of one iteration to out. It returns false if its key is unknown.
func (i *moduleInstance) addIteration(out *Value, iteration *env, x *hclsyntax.ForExpr) bool {
	if x.CondExpr != nil {
		holds, known := asBool(iteration.evaluate(i.fixedInputsScope, x.CondExpr))
		if known && !holds {
			return true
		}
		out.mayLackFields = out.mayLackFields || !known
		out.taint = join(out.taint, withoutPayloadEncodings(i.eval(iteration, x.CondExpr).totalTaint()))
	}

	key := strconv.Itoa(len(out.fields))
	if x.KeyExpr != nil {
		key = keyOf(iteration.evaluate(i.fixedInputsScope, x.KeyExpr))
		out.taint = join(out.taint, i.eval(iteration, x.KeyExpr).totalTaint())
	}
	if key == "" {
		return false
	}

	out.fields[key] = i.eval(iteration, x.ValExpr)
	return true
}

// elementsOf returns count values, which are unknown unless the collection has as many.
func elementsOf(collection cty.Value, count int) []cty.Value {
	if n, _ := lengthOf(collection); n != count {
		return slices.Repeat([]cty.Value{cty.DynamicVal}, count)
	}
	return collection.AsValueSlice()
}

func cachePerScope[T any](evaluate func(*module.Scope) T) func(*module.Scope) T {
	values := map[*module.Scope]T{}
	return func(s *module.Scope) T {
		if _, ok := values[s]; !ok {
			values[s] = evaluate(s)
		}
		return values[s]
	}
}

// nestedIterations returns how often the enclosing unrolled loops evaluate an expression.
func (e *env) nestedIterations() int {
	turns := 1
	for ; e != nil; e = e.outer {
		turns *= max(e.iterations, 1)
	}
	return turns
}

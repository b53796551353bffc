package trial

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"github.com/hashicorp/hcl/v2"
	"github.com/zclconf/go-cty/cty"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/module"
)

// instance is one instance of a resource or module call. names binds count or each for it.
type instance struct {
	key   string
	names *hcl.EvalContext
	// position counts the instances from 0.
	position int
}

// singleInstance is the count of a block without count or for_each.
var singleInstance = &result{value: cty.NumberIntVal(1)}

// repetition evaluates the argument that repeats a block: for_each to its collection, and count or
// OpenTofu's enabled to a number. A value that an apply would reject is recorded as a failure, and is unknown.
func (s *scope) repetition(address string, r module.Repetition) *result {
	expr := cmp.Or(r.Count, r.ForEach, r.Enabled)
	if expr == nil {
		return singleInstance
	}

	return s.evaluateCached(expr, address, instancesResult, func() cty.Value {
		v := s.value(expr, emptyContext())
		isForEach := r.ForEach != nil
		isUnknownCount := !isForEach && !v.IsKnown()
		if isUnknownCount && s.run.evaluator.assumeUnknownBlocksExist {
			v = s.standInCount(expr) // An unknown condition is assumed to enable the block.
		}
		// A value from var.captf_cluster_outputs is simulated, and gets a type only when it is used.
		if clusterOutput := exportOf(v); clusterOutput != nil {
			v = clusterOutput.asMap()
		}
		if isForEach && !v.IsNull() {
			return v
		}

		count, problem := asCount(v) // This rejects a null for_each too.
		if problem != "" {
			inputsRead := s.run.currentDeclaration.dependencies
			s.recordFailure(EvaluationError, expr.Range(), problem, inputsRead)
		}
		return count
	})
}

// asCount converts the value of count, or of OpenTofu's enabled, to a number of instances. problem says
// why an apply would reject the value.
func asCount(v cty.Value) (count cty.Value, problem string) {
	switch {
	case v.IsNull():
		return cty.DynamicVal, "the argument is null"
	case v.RawEquals(cty.True):
		return singleInstance.value, ""
	case v.RawEquals(cty.False):
		return cty.Zero, ""
	case !v.IsKnown() || v.Type() != cty.Number:
		return cty.DynamicVal, ""
	}
	if n, whole := AsInt(v); !whole || n < 0 {
		return cty.DynamicVal, "count is negative or not a whole number"
	}
	return v, ""
}

// instances returns the instances of a block. A run that assumes unknown blocks to exist gives an
// unknown for_each one stand-in instance.
func (s *scope) instances(address string, r module.Repetition) (out []instance, known bool) {
	v := s.repetition(address, r).value
	if s.run.evaluator.exhausted { // The evaluation has hit its limit of steps or depth.
		return nil, false
	}
	if r.ForEach != nil {
		out, known = forEachInstances(v)
		if !known && s.run.evaluator.assumeUnknownBlocksExist {
			return []instance{wildcardInstance()}, true
		}
		return out, known
	}

	count, known := AsInt(v)
	if !known || count > maxInstances {
		return nil, false
	}
	for n := range count {
		names := emptyContext()
		if r.Count != nil {
			names = bind(names, "count", cty.ObjectVal(map[string]cty.Value{"index": cty.NumberIntVal(int64(n))}))
		}
		out = append(out, instance{key: strconv.Itoa(n), names: names, position: n})
	}
	return out, true
}

func forEachInstances(collection cty.Value) (out []instance, known bool) {
	if !iterable(collection) || collection.LengthInt() > maxInstances {
		return nil, false
	}
	for key, value := range collection.Elements() {
		name, known := AsString(PartialToUnknown(key))
		if !known {
			return nil, false
		}
		out = append(out, instance{key: name, names: bind(emptyContext(), "each", iterator(key, value)), position: len(out)})
	}
	return out, true
}

func iterator(key, value cty.Value) cty.Value {
	return cty.ObjectVal(map[string]cty.Value{"key": key, "value": value})
}

// combineInstances returns the value of a reference to a block: a list for count, an object for
// for_each, or else its only instance.
func combineInstances(r module.Repetition, instances []instance, values []cty.Value) cty.Value {
	switch {
	case r.Count != nil:
		return cty.TupleVal(values)
	case r.ForEach != nil:
		byKey := map[string]cty.Value{}
		for n, i := range instances {
			byKey[i.key] = values[n]
		}
		return cty.ObjectVal(byKey)
	case len(values) == 0: // enabled = false
		return cty.NullVal(cty.DynamicPseudoType)
	}
	return values[0]
}

// HasNoInstances reports whether a resource of the root module certainly has no instances.
func (r *Run) HasNoInstances(declared *module.Resource) bool {
	if !slices.Contains(r.root.module.Resources, declared) {
		return false
	}
	instances, known := r.root.instances(declared.Address(), declared.Repetition)
	return known && len(instances) == 0
}

// HasUnknownCount reports whether the number of instances of a resource, or of a module call around it,
// is unknown.
func (r *Run) HasUnknownCount(address string) bool {
	for _, s := range r.root.withDescendants() {
		rest, within := strings.CutPrefix(address, s.addressPrefix)
		if !within {
			continue
		}
		for _, declared := range s.module.Resources {
			if declared.Address() == rest && !s.isCountKnown(rest, declared.Repetition) {
				return true
			}
		}
		for _, c := range s.module.Calls {
			if strings.HasPrefix(rest, "module."+c.Name+".") && !s.isCountKnown("module."+c.Name, c.Repetition) {
				return true
			}
		}
	}
	return false
}

func (s *scope) isCountKnown(address string, r module.Repetition) bool {
	_, known := s.instances(address, r)
	return known
}

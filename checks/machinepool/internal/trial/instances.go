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

// instance is one repetition of a resource or module call.
type instance struct {
	key   string
	names *hcl.EvalContext
	// position counts the instances from 0.
	position int
}

// single is the repetition of a block that has none.
var single = &result{value: cty.NumberIntVal(1)}

// repetition evaluates to the number of instances, or to the collection of for_each.
func (s *scope) repetition(address string, r module.Repetition) *result {
	expr := cmp.Or(r.Count, r.ForEach, r.Enabled)
	if expr == nil {
		return single
	}

	return s.declare(expr, address, itsInstances, func() cty.Value {
		v := s.value(expr, noNames())
		if !v.IsKnown() && r.ForEach == nil && s.run.evaluator.standIns {
			v = s.standInCount(expr)
		}
		if e := exportOf(v); e != nil {
			v = e.asMap()
		}
		switch {
		case v.IsNull():
			s.fail(Broken, expr.Range(), "the argument is null", s.run.current.reads)
		case r.ForEach != nil:
			return v
		case v.RawEquals(cty.True):
			return single.value
		case v.RawEquals(cty.False):
			return cty.Zero
		case v.IsKnown() && v.Type() == cty.Number:
			if n, whole := Int(v); whole && n >= 0 {
				return v
			}
			s.fail(Broken, expr.Range(), "count is negative or not whole", s.run.current.reads)
		}
		return cty.DynamicVal
	})
}

func (s *scope) instances(address string, r module.Repetition) (out []instance, known bool) {
	v := s.repetition(address, r).value
	if s.run.evaluator.exhausted {
		return nil, false
	}
	if r.ForEach != nil {
		out, known = eachInstance(v)
		if !known && s.run.evaluator.standIns {
			return []instance{standIn()}, true
		}
		return out, known
	}

	count, known := Int(v)
	if !known || count > maxInstances {
		return nil, false
	}
	for n := range count {
		names := noNames()
		if r.Count != nil {
			names = bind(names, "count", cty.ObjectVal(map[string]cty.Value{"index": cty.NumberIntVal(int64(n))}))
		}
		out = append(out, instance{strconv.Itoa(n), names, n})
	}
	return out, true
}

func eachInstance(collection cty.Value) (out []instance, known bool) {
	if !iterable(collection) || collection.LengthInt() > maxInstances {
		return nil, false
	}
	for key, value := range collection.Elements() {
		name, known := Text(Exact(key))
		if !known {
			return nil, false
		}
		out = append(out, instance{name, bind(noNames(), "each", iterator(key, value)), len(out)})
	}
	return out, true
}

func iterator(key, value cty.Value) cty.Value {
	return cty.ObjectVal(map[string]cty.Value{"key": key, "value": value})
}

// gather is what a reference to a block yields, given the values of its instances.
func gather(r module.Repetition, instances []instance, values []cty.Value) cty.Value {
	switch {
	case r.Count != nil:
		return cty.TupleVal(values)
	case r.ForEach != nil:
		byKey := map[string]cty.Value{}
		for n, i := range instances {
			byKey[i.key] = values[n]
		}
		return cty.ObjectVal(byKey)
	case len(values) == 0:
		return cty.NullVal(cty.DynamicPseudoType)
	}
	return values[0]
}

// Absent reports a resource of the root module that certainly has no instance.
func (r *Run) Absent(declared *module.Resource) bool {
	if !slices.Contains(r.root.module.Resources, declared) {
		return false
	}
	instances, known := r.root.instances(declared.Address(), declared.Repetition)
	return known && len(instances) == 0
}

// Uncounted reports a resource of which it is unknown how many instances it has, or its module.
func (r *Run) Uncounted(address string) bool {
	for _, s := range r.root.withDescendants() {
		rest, within := strings.CutPrefix(address, s.prefix)
		if !within {
			continue
		}
		for _, declared := range s.module.Resources {
			if declared.Address() == rest && !s.counted(rest, declared.Repetition) {
				return true
			}
		}
		for _, c := range s.module.Calls {
			if strings.HasPrefix(rest, "module."+c.Name+".") && !s.counted("module."+c.Name, c.Repetition) {
				return true
			}
		}
	}
	return false
}

func (s *scope) counted(address string, r module.Repetition) bool {
	_, known := s.instances(address, r)
	return known
}

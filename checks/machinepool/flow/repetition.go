package flow

import (
	"cmp"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/module"
)

// evalRepetition returns the taint of count, for_each or enabled, and an env that binds count or each.
// Keys are untainted, because an instance keeps its key for life. So are the values of a set, which are
// its keys.
//
// Here var.s decides the number of instances, but does not change each.key or each.value.place:
//
//	for_each = { for i in range(var.s) : "n${i}" => { place = i, of = var.s } }
func (i *moduleInstance) evalRepetition(r module.Repetition) (Taint, *env) {
	var emptyEnv *env
	if r.Count != nil {
		return i.taintsOf(nil, r.Count).totalTaint(), emptyEnv.bind("count", untainted)
	}
	if r.ForEach == nil {
		return i.taintsOf(nil, r.Enabled).totalTaint(), nil
	}

	v := i.taintsOf(nil, r.ForEach)
	value := v.element()
	switch {
	case v.elementsSurviveResize: // In range(n), no existing element depends on n.
		value = v.anyElement
	case emptyEnv.evaluate(i.fixedInputsScope, r.ForEach).Type().IsSetType():
		value = untainted
	}
	each := &Value{fields: map[string]*Value{"key": untainted, "value": value}}
	return v.ownTaint, emptyEnv.bind("each", each)
}

// repetitionListings returns the data sources and filters that select what for_each or count
// iterates over.
func (i *moduleInstance) repetitionListings(r module.Repetition) []listing {
	return i.taintsOf(nil, cmp.Or(r.ForEach, r.Count)).listings
}

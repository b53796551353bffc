package trial

import (
	"github.com/zclconf/go-cty/cty"
)

// inputValueID returns a number above 0 that identifies the value of the nth input. It is computed on
// first use, as that is slow.
func (r *Run) inputValueID(n int) int {
	if *r.inputValueIDs[n] == 0 {
		name := r.evaluator.inputs[n]
		*r.inputValueIDs[n] = r.evaluator.internValue(name, r.input(name))
	}
	return *r.inputValueIDs[n]
}

func (e *Evaluator) internValue(input string, v cty.Value) int {
	for n, earlier := range e.distinctInputValues[input] {
		if valuesEqual(v, earlier) {
			return n + 1
		}
	}
	e.distinctInputValues[input] = append(e.distinctInputValues[input], v)
	return len(e.distinctInputValues[input])
}

// valuesEqual is a faster RawEquals, which formats numbers to compare them.
func valuesEqual(a, b cty.Value) bool {
	if !isKnownNonNull(a) || !isKnownNonNull(b) || !a.Type().Equals(b.Type()) {
		return a.RawEquals(b)
	}
	if a.Type() == cty.Number {
		return a.AsBigFloat().Cmp(b.AsBigFloat()) == 0
	}
	if !a.Type().IsObjectType() {
		return a.RawEquals(b)
	}

	for name := range a.Type().AttributeTypes() {
		if !valuesEqual(a.GetAttr(name), b.GetAttr(name)) {
			return false
		}
	}
	return true
}

package trial

import (
	"iter"

	"github.com/zclconf/go-cty/cty"
)

// SiteValue is the value of a local, output or argument that may hold user data, for one set of sample
// inputs and one outcome of its conditions.
type SiteValue struct {
	site   *Site
	result *result
}

// Evaluate returns the site's value in a run.
func (site *Site) Evaluate(r *Run) SiteValue {
	s := site.scope.inRun(r)
	return SiteValue{site, s.evaluateCached(site.node, site.Name, textResult, func() cty.Value { return exportsToUnknown(site.evaluate(s)) })}
}

// inRun returns the scope of the same module instance in another run (evaluation with sample inputs).
func (s *scope) inRun(r *Run) *scope {
	if s.parent == nil {
		return r.root
	}
	other := *s
	other.run = r
	other.parent = s.parent.inRun(r)
	return &other
}

const maxBranches = 200

// Branches returns the site's values for the outcomes of its undecided conditions (those that are unknown or
// that users can change). Instead of all combinations it tries the default outcomes, their opposites,
// and each single deviation from these two. That covers all outcomes of any two conditions.
func (sv SiteValue) Branches() (values []SiteValue, complete bool) {
	if !sv.result.dependencies.has(readsUndecidedCondition) {
		return []SiteValue{sv}, true
	}

	for _, invertDefaults := range []bool{false, true} {
		varied := map[string]bool{}
		pending := []*assumptions{{invertDefaults: invertDefaults}}
		for len(pending) > 0 {
			if len(values) == maxBranches {
				return values, false
			}
			assumed := pending[0]
			values = append(values, sv.evaluateAssuming(assumed))
			pending = append(pending[1:], assumed.variations(varied)...)
		}
	}
	return values, true
}

// evaluateAssuming evaluates the site again with the same inputs. That records in assumed which
// conditions came up, and so can be varied.
func (sv SiteValue) evaluateAssuming(assumed *assumptions) SiteValue {
	run := sv.result.run.With(nil, sv.result.run.Cloud)
	run.assumedOutcomes = assumed
	return sv.site.Evaluate(run)
}

// Reads reports whether the value depends on an input of the contract.
func (sv SiteValue) Reads(input string) bool {
	return sv.result.dependencies.has(sv.result.run.evaluator.inputBit(input))
}

// Texts yields the strings in the value, each with its nearest key. An unknown value is UnknownMark.
func (sv SiteValue) Texts() iter.Seq2[string, string] {
	return func(yield func(name, text string) bool) { eachText(sv.site.Name, sv.result.value, yield) }
}

func eachText(name string, v cty.Value, yield func(name, text string) bool) (goOn bool) {
	if !v.IsKnown() {
		return yield(name, UnknownMark)
	}
	if text, isText := AsString(v); isText {
		return yield(name, text)
	}
	if !iterable(v) {
		return true
	}

	for key, element := range v.Elements() {
		if hasFields(v) {
			name = key.AsString()
		}
		if !eachText(name, element, yield) {
			return false
		}
	}
	return true
}

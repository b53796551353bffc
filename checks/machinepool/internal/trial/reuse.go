package trial

import (
	"slices"
	"strings"

	"github.com/hashicorp/hcl/v2/hclsyntax"
	"github.com/zclconf/go-cty/cty"
)

// dependencySet is a bit set of the things that a value was computed from. A later run (evaluation of
// the module with other sample inputs) can reuse the value if it has the same state of all of them.
//
// For example, user data that reads only var.bootstrap_data is computed once for all runs that vary the
// number of replicas or the state of an instance.
type dependencySet uint64

const (
	// User variables are the module's variables that are not part of the contract.
	readsUserVariables dependencySet = 1 << iota
	readsDesiredCount
	readsMembers
	// readsGuessedMembers is a query whose filters were assumed to select the members.
	readsGuessedMembers
	// An open condition is unknown or up to users, so a run with assumptions may decide it differently.
	readsOpenCondition
	// readsFirstInput is the bit of the first contract input. The others follow.
	readsFirstInput
)

func (d dependencySet) has(dependency dependencySet) bool { return d&dependency != 0 }

// recordDependency notes that the declaration which is being evaluated has read something.
func (r *Run) recordDependency(read dependencySet) { r.currentDeclaration.dependencies |= read }

// inputBit returns the bit of a contract input, or 0 for any other name.
func (e *Evaluator) inputBit(input string) dependencySet {
	if n := slices.Index(e.inputs, input); n >= 0 {
		return readsFirstInput << n
	}
	return 0
}

// resultKind distinguishes the cached results of one block.
type resultKind int

const (
	valueResult resultKind = iota
	instancesResult
	validationsResult
	textResult
)

// declaration is the cache key of a block or argument in one module instance. node is nil for the
// result of GroupType.
type declaration struct {
	scope string
	node  hclsyntax.Node
	kind  resultKind
}

// history holds the results of a declaration in all runs. index is the declaration's position in
// Run.results.
type history struct {
	index   int
	results []*result
}

// result is what a declaration evaluates to.
type result struct {
	run          *Run
	subject      string
	dependencies dependencySet

	value     cty.Value
	failures  []Failure
	resources []*Resource
}

// evaluateCached returns the result of a declaration. It calls evaluate only if no run with the same
// dependencies has done so. In a reference cycle, the value is unknown.
func (s *scope) evaluateCached(node hclsyntax.Node, address string, kind resultKind, evaluate func() cty.Value) *result {
	r := s.run
	h := r.evaluator.historyOf(declaration{s.instancePath, node, kind})
	if h.index >= len(r.results) {
		r.results = append(r.results, make([]*result, len(r.evaluator.histories)-len(r.results))...)
	}

	out := r.results[h.index]
	if out == nil {
		out = r.reusableResult(h)
		r.results[h.index] = out
	}
	if out == nil {
		// Cloning address keeps it from escaping to the heap on the common, cached path.
		out = &result{run: r, subject: s.addressPrefix + strings.Clone(address), value: cty.DynamicVal}
		r.results[h.index] = out

		caller := r.currentDeclaration
		r.currentDeclaration = out
		out.value = evaluate()
		r.currentDeclaration = caller
		h.results = append(h.results, out)
	}

	r.recordDependency(out.dependencies)
	return out
}

func (e *Evaluator) historyOf(d declaration) *history {
	h := e.histories[d]
	if h == nil {
		h = &history{index: len(e.histories)}
		e.histories[d] = h
	}
	return h
}

func (r *Run) reusableResult(h *history) *result {
	for _, earlier := range h.results {
		if !r.differsIn(earlier.dependencies, earlier.run) {
			return earlier
		}
	}
	return nil
}

func (r *Run) differsIn(read dependencySet, other *Run) bool {
	for n := range r.inputValueIDs {
		if read.has(readsFirstInput<<n) && r.inputValueID(n) != other.inputValueID(n) {
			return true
		}
	}
	switch {
	case read.has(readsDesiredCount) && r.Cloud.Desired != other.Cloud.Desired:
		return true
	case read.has(readsOpenCondition) && r.assumedOutcomes != other.assumedOutcomes:
		return true
	}
	return read.has(readsMembers) && !slices.Equal(r.Cloud.Members, other.Cloud.Members)
}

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

func (r *Run) input(name string) cty.Value {
	if v, given := r.Inputs[name]; given {
		return v
	}
	return cty.DynamicVal
}

// readInput returns an input, and records that the current declaration depends on it.
func (r *Run) readInput(name string) cty.Value {
	r.recordDependency(r.evaluator.inputBit(name))
	return r.input(name)
}

// beginTrackingDependencies starts to record the dependencies of one expression. Pass its result to endTrackingDependencies.
func (r *Run) beginTrackingDependencies() (outer dependencySet) {
	outer = r.currentDeclaration.dependencies
	r.currentDeclaration.dependencies = 0
	return outer
}

// endTrackingDependencies returns the dependencies since tracking began, which the declaration keeps too.
func (r *Run) endTrackingDependencies(outer dependencySet) dependencySet {
	inner := r.currentDeclaration.dependencies
	r.recordDependency(outer)
	return inner
}

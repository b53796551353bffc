package trial

import (
	"slices"
	"strings"

	"github.com/hashicorp/hcl/v2/hclsyntax"
	"github.com/zclconf/go-cty/cty"
)

// evaluateCached returns the result of a declaration, such as a local or a resource. A module is
// evaluated in many runs that differ in a few inputs, so evaluate is called only if neither this run has
// a result, nor an earlier one that agrees in everything that the declaration read.
func (s *scope) evaluateCached(node hclsyntax.Node, address string, kind resultKind, evaluate func() cty.Value) *result {
	r := s.run
	h := r.evaluator.historyOf(declaration{scope: s.instancePath, node: node, kind: kind})
	out := r.cachedResult(h)
	if out == nil {
		// Cloning address keeps it from escaping to the heap on the common, cached path.
		out = r.computeResult(h, s.addressPrefix+strings.Clone(address), evaluate)
	}
	r.recordDependency(out.dependencies) // The declaration that refers to this one inherits them.
	return out
}

// resultKind distinguishes the cached results of one block.
type resultKind int

const (
	valueResult       resultKind = iota // what a reference to the block yields
	instancesResult                     // its count or for_each
	validationsResult                   // only the failures of its validations or arguments
	textResult                          // its value as possible user data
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
	// run computed the result. Other runs compare their inputs with its inputs.
	run *Run
	// subject is the address of the declaration, for messages.
	subject      string
	dependencies dependencySet

	value     cty.Value
	failures  []Failure
	resources []*Resource
}

// cachedResult returns the run's own result, or adopts that of an earlier run. It is nil if none fits.
func (r *Run) cachedResult(h *history) *result {
	if h.index >= len(r.results) {
		r.results = append(r.results, make([]*result, len(r.evaluator.histories)-len(r.results))...)
	}
	if r.results[h.index] == nil {
		r.results[h.index] = r.reusableResult(h)
	}
	return r.results[h.index]
}

// computeResult calls evaluate, which records its dependencies and failures in r.currentDeclaration.
func (r *Run) computeResult(h *history, subject string, evaluate func() cty.Value) *result {
	out := &result{run: r, subject: subject, value: cty.DynamicVal}
	r.results[h.index] = out // A reference cycle finds this unknown value.

	caller := r.currentDeclaration
	r.currentDeclaration = out
	out.value = evaluate()
	r.currentDeclaration = caller

	h.results = append(h.results, out)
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
	case read.has(readsUndecidedCondition) && r.assumedOutcomes != other.assumedOutcomes:
		return true
	}
	return read.has(readsMembers) && !slices.Equal(r.Cloud.Members, other.Cloud.Members)
}

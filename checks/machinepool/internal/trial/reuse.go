package trial

import (
	"slices"
	"strings"

	"github.com/hashicorp/hcl/v2/hclsyntax"
	"github.com/zclconf/go-cty/cty"
)

// reads is a set of the things that a value was made from.
type reads uint64

const (
	ownVariables reads = 1 << iota
	cloudDesired
	cloudMembers
	// guessedMembers is a query whose filters were taken to select the members.
	guessedMembers
	// openCondition is a choice that a run with assumptions may make differently.
	openCondition
	// firstInput is followed by one bit for each further input.
	firstInput
)

// bitOf is 0 for a name that is no input of the contract.
func (e *Evaluator) bitOf(input string) reads {
	if n := slices.Index(e.inputs, input); n >= 0 {
		return firstInput << n
	}
	return 0
}

// aspect tells apart the results of one block.
type aspect int

const (
	itsValue aspect = iota
	itsInstances
	itsValidations
	itsText
)

// declaration is a block or argument in one instance of a module. The scaling group has no node.
type declaration struct {
	scope  string
	node   hclsyntax.Node
	aspect aspect
}

// history has the results of a declaration in all runs. index is its place among the results of one run.
type history struct {
	index   int
	results []*result
}

// result is what a declaration evaluates to.
type result struct {
	run     *Run
	subject string
	reads   reads

	value     cty.Value
	failures  []Failure
	resources []*Resource
}

// declare evaluates a declaration, unless this run or a like one has. In a cycle it is unknown.
func (s *scope) declare(node hclsyntax.Node, address string, a aspect, evaluate func() cty.Value) *result {
	r := s.run
	h := r.evaluator.historyOf(declaration{s.path, node, a})
	if h.index >= len(r.results) {
		r.results = append(r.results, make([]*result, len(r.evaluator.histories)-len(r.results))...)
	}

	out := r.results[h.index]
	if out == nil {
		out = r.reusable(h)
		r.results[h.index] = out
	}
	if out == nil {
		// The copy lets callers build the address on their stack, which counts as they mostly find a result.
		out = &result{run: r, subject: s.prefix + strings.Clone(address), value: cty.DynamicVal}
		r.results[h.index] = out

		caller := r.current
		r.current = out
		out.value = evaluate()
		r.current = caller
		h.results = append(h.results, out)
	}

	r.current.reads |= out.reads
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

func (r *Run) reusable(h *history) *result {
	for _, earlier := range h.results {
		if !r.differsIn(earlier.reads, earlier.run) {
			return earlier
		}
	}
	return nil
}

// differsIn reports whether two runs differ in any of the things that were read.
func (r *Run) differsIn(read reads, other *Run) bool {
	for n := range r.choices {
		if read&(firstInput<<n) != 0 && r.choice(n) != other.choice(n) {
			return true
		}
	}
	switch {
	case read&cloudDesired != 0 && r.Cloud.Desired != other.Cloud.Desired:
		return true
	case read&openCondition != 0 && r.assumed != other.assumed:
		return true
	}
	return read&cloudMembers != 0 && !slices.Equal(r.Cloud.Members, other.Cloud.Members)
}

// choice numbers the value of the nth input from 1. That is slow, so it waits until the input matters.
func (r *Run) choice(n int) int {
	if *r.choices[n] == 0 {
		name := r.evaluator.inputs[n]
		*r.choices[n] = r.evaluator.number(name, r.input(name))
	}
	return *r.choices[n]
}

func (e *Evaluator) number(input string, v cty.Value) int {
	for n, earlier := range e.values[input] {
		if same(v, earlier) {
			return n + 1
		}
	}
	e.values[input] = append(e.values[input], v)
	return len(e.values[input])
}

// same is RawEquals, which formats numbers to compare them.
func same(a, b cty.Value) bool {
	if !present(a) || !present(b) || !a.Type().Equals(b.Type()) {
		return a.RawEquals(b)
	}
	if a.Type() == cty.Number {
		return a.AsBigFloat().Cmp(b.AsBigFloat()) == 0
	}
	if !a.Type().IsObjectType() {
		return a.RawEquals(b)
	}

	for name := range a.Type().AttributeTypes() {
		if !same(a.GetAttr(name), b.GetAttr(name)) {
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

// read is input for the declaration that is being evaluated.
func (r *Run) read(name string) cty.Value {
	r.current.reads |= r.evaluator.bitOf(name)
	return r.input(name)
}

// beginReading sets aside what the declaration has read so far, to see what one expression reads.
func (r *Run) beginReading() (outer reads) {
	outer = r.current.reads
	r.current.reads = 0
	return outer
}

// endReading returns what was read since beginReading.
func (r *Run) endReading(outer reads) reads {
	inner := r.current.reads
	r.current.reads |= outer
	return inner
}

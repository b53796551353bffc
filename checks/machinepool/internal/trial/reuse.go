package trial

import (
	"slices"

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

// declaration is a named thing in one instance of a module.
type declaration struct {
	scope, address string
	aspect         aspect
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
func (s *scope) declare(address string, a aspect, evaluate func() cty.Value) *result {
	r := s.run
	key := declaration{s.path, address, a}

	out := r.results[key]
	if out == nil {
		out = r.reusable(key)
		r.results[key] = out
	}
	if out == nil {
		out = &result{run: r, subject: s.prefix + address, value: cty.DynamicVal}
		r.results[key] = out

		caller := r.current
		r.current = out
		out.value = evaluate()
		r.current = caller
		r.evaluator.results[key] = append(r.evaluator.results[key], out)
	}

	r.current.reads |= out.reads
	return out
}

func (r *Run) reusable(key declaration) *result {
	for _, earlier := range r.evaluator.results[key] {
		if earlier.reads&r.differenceTo(earlier.run) == 0 {
			return earlier
		}
	}
	return nil
}

func (r *Run) differenceTo(other *Run) reads {
	var out reads
	for n, choice := range r.choices {
		if choice != other.choices[n] {
			out |= firstInput << n
		}
	}
	if r.Cloud.Desired != other.Cloud.Desired {
		out |= cloudDesired
	}
	if !slices.Equal(r.Cloud.Members, other.Cloud.Members) {
		out |= cloudMembers
	}
	if r.assumed != other.assumed {
		out |= openCondition
	}
	return out
}

func (e *Evaluator) choice(input string, v cty.Value) int {
	if n := slices.IndexFunc(e.values[input], v.RawEquals); n >= 0 {
		return n
	}
	e.values[input] = append(e.values[input], v)
	return len(e.values[input]) - 1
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

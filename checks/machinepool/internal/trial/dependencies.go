package trial

import (
	"slices"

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
	// Such a condition is unknown or up to users, so each run may assume another outcome.
	readsUndecidedCondition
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

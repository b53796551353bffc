package nodepool

import "slices"

// possibility is a world that the evidence admits, with its decision, whose
// path is left out.
type possibility struct {
	World
	Decision
}

// constraint is something that the evidence implies about the open inputs.
type constraint struct {
	// source names the evidence in a sentence, for example "condition
	// UpdatingVersion is False".
	source string
	// about names the inputs that it can settle.
	about []string
	holds func(*World) bool
	// kind decides what a conflict means.
	kind constraintKind
}

type constraintKind int

const (
	// structural constraints hold by construction of the operator.
	structural constraintKind = iota
	// stated constraints are what conditions say about the last pass.
	stated
	// circumstantial ones are conclusions from secrets, which give way
	// silently to better evidence.
	circumstantial
)

// narrowing is the result of applying constraints.
type narrowing struct {
	possible []*possibility
	// used are the constraints that excluded something.
	used []constraint
	// conflicts are stated or structural constraints that contradict the
	// facts or each other.
	conflicts []constraint
}

// walk visits every world that there is before narrowing. They come one after the
// other in the same place: few of them are worth keeping.
type walk func(visit func(*World))

// narrow keeps the worlds that satisfy the constraints. A constraint that
// contradicts the facts is left out. When conditions contradict each other none
// of them is believed.
func narrow(all walk, constraints []constraint) narrowing {
	n := apply(all, constraints)
	statedConflict := slices.ContainsFunc(n.conflicts, func(c constraint) bool { return c.kind == stated && satisfiable(all, c) })
	if !statedConflict {
		return n
	}
	rest := slices.DeleteFunc(slices.Clone(constraints), func(c constraint) bool { return c.kind == stated })
	again := apply(all, rest)
	again.conflicts = append(n.conflicts, again.conflicts...)
	return again
}

// apply leaves out constraints until the rest admits a world.
func apply(all walk, constraints []constraint) narrowing {
	var n narrowing
	for {
		possible, excluded, conflict := sieve(all, constraints)
		if conflict < 0 {
			n.possible = possible
			for i, c := range constraints {
				if excluded[i] > 0 {
					n.used = append(n.used, c)
				}
			}
			return n
		}

		if c := constraints[conflict]; c.kind != circumstantial {
			n.conflicts = append(n.conflicts, c)
		}
		constraints = slices.Concat(constraints[:conflict], constraints[conflict+1:])
	}
}

// sieve decides in the worlds that satisfy all constraints. It counts the worlds
// that each excludes of those that the ones before it leave. A conflict is the
// first one that excludes all of them, -1 if there is none.
func sieve(all walk, constraints []constraint) (possible []*possibility, excluded []int, conflict int) {
	excluded = make([]int, len(constraints))
	left := 0
	all(func(w *World) {
		left++
		for i := range constraints {
			if !constraints[i].holds(w) {
				excluded[i]++
				return
			}
		}
		possible = append(possible, &possibility{*w, outcome(w)})
	})
	if len(possible) > 0 {
		return possible, excluded, -1
	}

	for i := 0; left > 0; i++ {
		if left -= excluded[i]; left == 0 {
			return nil, excluded, i
		}
	}
	return nil, excluded, -1
}

func satisfiable(all walk, c constraint) bool {
	_, _, conflict := sieve(all, []constraint{c})
	return conflict < 0
}

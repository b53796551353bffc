package nodepool

import "slices"

// possibleWorld is a World (one combination of values for the operator's unknown inputs) that fits the
// evidence, with the operator's decision in it. Decision.Path is not filled in.
type possibleWorld struct {
	World
	Decision
}

// constraint is a conclusion from the evidence that rules out some worlds. For example, the condition
// UpdatingVersion=False allows only the worlds in which the requested version is the completed one.
type constraint struct {
	// source names the evidence in a sentence, for example "condition
	// UpdatingVersion is False".
	source string
	// determines lists the inputs for whose derived values the report cites source.
	determines []operatorInput
	allows     func(*World) bool
	// kind determines what happens if the constraint conflicts with other evidence.
	kind constraintKind
}

type constraintKind int

const (
	// byDesign constraints follow from how the operator works.
	byDesign constraintKind = iota
	// fromConditions constraints follow from what the pool's conditions say about the last reconcile.
	fromConditions
	// circumstantial constraints are weaker conclusions, mostly from Secrets. They are dropped silently
	// in a conflict.
	circumstantial
)

// narrowing is the result of applying constraints.
type narrowing struct {
	possible []*possibleWorld
	// used are the constraints that excluded something.
	used []constraint
	// conflicts are the constraints that contradict the facts or each other, except for circumstantial
	// ones.
	conflicts []constraint
}

// worldIterator calls visit for every world. It reuses the World between calls, because few are kept.
type worldIterator func(visit func(*World))

// narrow keeps the worlds that satisfy the constraints, which are ordered from strongest to weakest.
// Objects are not read at the same instant, so they can disagree. A constraint that would leave no
// world is ignored. If that is a condition which is possible by itself, no condition is trusted.
func narrow(all worldIterator, constraints []constraint) narrowing {
	first := applyDroppingConflicts(all, constraints)
	isFromConditions := func(c constraint) bool { return c.kind == fromConditions }
	contradictsOthers := func(c constraint) bool { return isFromConditions(c) && satisfiable(all, c) }
	if !slices.ContainsFunc(first.conflicts, contradictsOthers) {
		return first
	}
	second := applyDroppingConflicts(all, slices.DeleteFunc(slices.Clone(constraints), isFromConditions))
	second.conflicts = slices.Concat(first.conflicts, second.conflicts)
	return second
}

// applyDroppingConflicts filters the worlds, and drops conflicting constraints until at least one world
// remains.
func applyDroppingConflicts(all worldIterator, constraints []constraint) narrowing {
	var n narrowing
	for {
		filtered := filterWorlds(all, constraints)
		conflict, found := filtered.conflict()
		if !found {
			n.possible = filtered.possible
			for i, c := range constraints {
				if filtered.excludedAny[i] {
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

// filteredWorlds is the result of applying constraints in order.
type filteredWorlds struct {
	possible []*possibleWorld
	// excludedAny says for each constraint whether it ruled out a world that the earlier ones allow.
	excludedAny []bool
}

func filterWorlds(all worldIterator, constraints []constraint) filteredWorlds {
	out := filteredWorlds{excludedAny: make([]bool, len(constraints))}
	all(func(w *World) {
		for i := range constraints {
			if !constraints[i].allows(w) {
				out.excludedAny[i] = true
				return
			}
		}
		out.possible = append(out.possible, &possibleWorld{World: *w, Decision: decideWithoutPath(w)})
	})
	return out
}

// conflict returns the index of the constraint that ruled out the last worlds, if none remains.
func (f filteredWorlds) conflict() (index int, found bool) {
	if len(f.possible) > 0 {
		return 0, false
	}
	for i, excluded := range slices.Backward(f.excludedAny) {
		if excluded {
			return i, true
		}
	}
	return 0, false
}

func satisfiable(all worldIterator, c constraint) bool {
	_, found := filterWorlds(all, []constraint{c}).conflict()
	return !found
}

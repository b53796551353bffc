package nodepool

import "slices"

// possibleWorld is a World (one combination of values for the operator's unknown inputs) that fits the
// evidence, with the operator's decision in it. Decision.Path is not filled in.
type possibleWorld struct {
	World
	Decision
}

// constraint is a conclusion from the evidence that rules out some worlds.
type constraint struct {
	// source names the evidence in a sentence, for example "condition
	// UpdatingVersion is False".
	source string
	// inputs names the fields of World that the constraint can determine.
	inputs []string
	allows func(*World) bool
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

// narrow keeps the worlds that satisfy the constraints. It ignores a constraint that contradicts the
// facts. If conditions contradict each other, it ignores them all.
func narrow(all worldIterator, constraints []constraint) narrowing {
	n := applyDroppingConflicts(all, constraints)
	conditionsContradictEachOther := slices.ContainsFunc(n.conflicts, func(c constraint) bool { return c.kind == fromConditions && satisfiable(all, c) })
	if !conditionsContradictEachOther {
		return n
	}
	withoutConditions := slices.DeleteFunc(slices.Clone(constraints), func(c constraint) bool { return c.kind == fromConditions })
	again := applyDroppingConflicts(all, withoutConditions)
	again.conflicts = append(n.conflicts, again.conflicts...)
	return again
}

// applyDroppingConflicts filters the worlds, and drops conflicting constraints until at least one world
// remains.
func applyDroppingConflicts(all worldIterator, constraints []constraint) narrowing {
	var n narrowing
	for {
		possible, excluded, conflict := filterWorlds(all, constraints)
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

// filterWorlds returns the worlds that satisfy all constraints. excluded[i] counts the worlds for which
// constraint i is the first to fail. If no world remains, conflict is the index of the constraint that
// excluded the last ones; otherwise it is -1.
func filterWorlds(all worldIterator, constraints []constraint) (possible []*possibleWorld, excluded []int, conflict int) {
	excluded = make([]int, len(constraints))
	remaining := 0
	all(func(w *World) {
		remaining++
		for i := range constraints {
			if !constraints[i].allows(w) {
				excluded[i]++
				return
			}
		}
		possible = append(possible, &possibleWorld{*w, decideWithoutPath(w)})
	})
	if len(possible) > 0 {
		return possible, excluded, -1
	}

	for i := 0; remaining > 0; i++ {
		remaining -= excluded[i]
		if remaining == 0 {
			return nil, excluded, i
		}
	}
	return nil, excluded, -1
}

func satisfiable(all worldIterator, c constraint) bool {
	_, _, conflict := filterWorlds(all, []constraint{c})
	return conflict < 0
}

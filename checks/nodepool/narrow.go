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
	// observation names the evidence in a sentence, for example "condition
	// UpdatingVersion is False".
	observation string
	// citedFor lists unknown inputs. If only one value remains for such an input, the report shows it with
	// "follows from: " and the observation.
	citedFor []operatorInput
	allows   func(*World) bool
	// kind determines what happens if the constraint conflicts with other evidence.
	kind constraintKind
}

type constraintKind int

const (
	// operatorInvariant constraints follow from how the operator works.
	operatorInvariant constraintKind = iota
	// fromConditions constraints follow from what the pool's conditions say about the last reconcile.
	fromConditions
	// heuristic constraints are weaker conclusions, mostly from Secrets. They are dropped silently
	// in a conflict.
	heuristic
)

// narrowing is the result of applying constraints.
type narrowing struct {
	possible []*possibleWorld
	// used are the constraints that excluded something.
	used []constraint
	// conflicts are the constraints that contradict the facts or each other, except for heuristic
	// ones.
	conflicts []constraint
}

// worldIterator calls visit for every world. It reuses the World between calls, because few are kept.
type worldIterator func(visit func(*World))

// narrow keeps the worlds that satisfy the constraints, which are ordered from strongest to weakest.
// Objects are not read at the same instant, so a constraint may leave no world. It is then dropped.
//
// A dropped condition can cast doubt on the other conditions:
//
//   - UpdatingVersion is False, but spec and status have different versions. This condition fits no
//     world even by itself, so it is the wrong one, and the others still count.
//   - UpdatingConfig and ConfigUpdatePending are both True. Each is possible by itself, so either may be
//     wrong, and the worlds are narrowed again without any condition.
func narrow(all worldIterator, constraints []constraint) narrowing {
	withConditions := applyDroppingConflicts(all, constraints)
	castsDoubt := func(dropped constraint) bool { return dropped.isFromConditions() && satisfiable(all, dropped) }
	if !slices.ContainsFunc(withConditions.conflicts, castsDoubt) {
		return withConditions
	}
	withoutConditions := applyDroppingConflicts(all, slices.DeleteFunc(slices.Clone(constraints), constraint.isFromConditions))
	withoutConditions.conflicts = slices.Concat(withConditions.conflicts, withoutConditions.conflicts)
	return withoutConditions
}

func (c constraint) isFromConditions() bool { return c.kind == fromConditions }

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

		if c := constraints[conflict]; c.kind != heuristic {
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

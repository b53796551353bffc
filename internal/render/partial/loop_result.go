package partial

import "strconv"

// finish applies the output and the assignments of a template loop whose number of iterations is unknown:
//
//	{{ $all := list "a" }}
//	{{ range .unknownList }}{{ $all = append $all . }}{{ end }}
//
// pass has evaluated the body with a placeholder in $all, the state that the loop carries. The real value
// of $all is decided by its history: the initial value `list "a"`, and the step `append $all .`. So whatever
// used the placeholder gets a digest of that history in its id, and an edit of either line shows when the
// ids of two revisions are compared.
func (a *loopAnalysis) finish(pass *branch) loopEffect {
	stepsReadState := a.digestStates(pass)
	outputReadsState := a.emitOutput(pass)
	a.assignResults(pass.when)

	switch {
	case stepsReadState || outputReadsState:
		return readsState
	case len(a.states) > 0:
		return changesState
	}
	return changesNothing
}

// digestStates sets the digests of the initial value and of the step for each state. A digest is an unknown
// value of which only two parts matter: its id, and its causes, which say what it was computed from.
func (a *loopAnalysis) digestStates(pass *branch) (usedPlaceholder bool) {
	for _, state := range a.states {
		state.initialDigest = a.evaluator.summarize(state.valueBefore)
		if state.isWriteLog() { // the writes to an unknown map, which already are a digest
			state.stepDigest = state.log.digest()
			continue
		}
		assigned := pass.writesByLocation[state.write.location].after
		state.stepDigest = a.evaluator.summarize(withoutPlaceholder(assigned, state.placeholder))
		usedPlaceholder = usedPlaceholder || a.placeholdersIn(state.stepDigest.causes) != 0
	}
	return usedPlaceholder
}

// placeholdersIn returns a bit for each placeholder of this loop that a value was computed from.
func (a *loopAnalysis) placeholdersIn(causes Causes) uint64 { return causes.loopPlaceholders & a.bits }

// emitOutput records what the loop's body writes, like the untaken side of an `if`: it is left out of the
// rendered text, but still counts when two revisions are compared.
func (a *loopAnalysis) emitOutput(pass *branch) (usedPlaceholder bool) {
	for i := range pass.output {
		if piece := &pass.output[i]; a.placeholdersIn(piece.causes) != 0 {
			resolved := a.withHistory(&unknown{id: piece.id, causes: piece.causes})
			piece.id, piece.causes = resolved.id, resolved.causes
			piece.encoded = nil // the value that toYaml kept there lacks the history
			usedPlaceholder = true
		}
	}
	const notTaken = true
	a.evaluator.emitBranch(pass, notTaken)
	return usedPlaceholder
}

// assignResults makes each variable or map entry a choice between its old value and an unknown result.
func (a *loopAnalysis) assignResults(loopRuns condition) {
	// All digests are computed first, since an assignment could change the later ones.
	digests := make([]*unknown, len(a.states))
	for i, state := range a.states {
		digests[i] = a.withHistory(state.stepDigest)
	}
	for i, state := range a.states {
		if state.isWriteLog() {
			state.log.replace(digestOf(digests[i]))
			continue
		}
		result := state.unknownResult(digests[i], loopRuns)
		var value any = result
		if lazy := a.evaluator.lazyMapAt(state.write.location); lazy != nil {
			value = lazy // the loop only ever assigns this map, which it creates on first use
		}
		// The text is only hashed, to give each state a condition of its own.
		isAssigned := newCondition(result, "replaces place "+strconv.Itoa(i), unlikelyToHold)
		a.evaluator.writeToLocation(state.write, a.evaluator.choose(isAssigned, value, state.valueBefore))
	}
}

// unknownResult returns the value of a variable or map entry after the loop has assigned to it.
func (state *carriedState) unknownResult(digest *unknown, loopRuns condition) *unknown {
	result := deriveUnknown(digest, "loop result", loopRuns.key())
	result.causes = result.causes.With(loopRuns.causes)

	// No value is probable, so an arbitrary text is rendered in its place. If it is passed to `tpl`, that text
	// lacks any {{ actions }} that the real value has.
	result.standInIsFiller = true
	result.causes.tplActions = result.causes.tplActions.possiblyOutsideStandIn()

	result.mayBeMissing = state.placeholder.mayBeMissing
	result.aliases = state.placeholder.aliases // `set` on the result may modify the same maps
	return result
}

// withoutPlaceholder puts a constant in place of the placeholder where an iteration leaves a location
// unchanged. Keeping the old value does not count as reading it.
func withoutPlaceholder(v any, placeholder *unknown) any {
	switch v := v.(type) {
	case *choice:
		return &choice{v.when, withoutPlaceholder(v.then, placeholder), withoutPlaceholder(v.otherwise, placeholder), v.size}
	case *unknown:
		if v.id == placeholder.id {
			return &unknown{id: "unchanged"}
		}
	}
	return v
}

// withHistory makes a value depend on the history of the placeholders that it used.
func (a *loopAnalysis) withHistory(u *unknown) *unknown {
	history := a.history(u.causes)
	if history == nil {
		return u
	}
	out := joinDigests(u, history)
	bitsOfEnclosingLoops := uint64(1)<<a.firstBit - 1
	out.causes.loopPlaceholders &= bitsOfEnclosingLoops
	return out
}

// withIndirectPlaceholders adds to a set of placeholder bits those that their steps read, until no more are
// found. After `$a = $b` in the loop's body, whatever uses $a also depends on $b.
func (a *loopAnalysis) withIndirectPlaceholders(bits uint64) uint64 {
	for before := uint64(0); before != bits; {
		before = bits
		for _, state := range a.states {
			if bits&state.bit != 0 {
				bits |= state.stepDigest.causes.loopPlaceholders
			}
		}
	}
	return bits
}

// history returns a digest of the carried state that a value depends on, directly or not, or nil.
func (a *loopAnalysis) history(causes Causes) *unknown {
	used := a.placeholdersIn(causes)
	if used == 0 {
		return nil
	}
	if digest := a.histories[used]; digest != nil {
		return digest
	}
	all := a.withIndirectPlaceholders(used) & a.bits
	parts := 0
	for _, state := range a.states {
		if all&state.bit != 0 {
			parts += len(state.summaries())
		}
	}
	a.evaluator.budget.Visit(1 + parts)
	if a.historiesByClosure[all] == nil {
		a.historiesByClosure[all] = a.digestOfStates(all, parts)
	}
	a.histories[used] = a.historiesByClosure[all]
	return a.histories[used]
}

// digestOfStates gives the id and the causes that summarize would give for a list of the states' parts.
func (a *loopAnalysis) digestOfStates(bits uint64, parts int) *unknown {
	ids := append(make([]string, 0, 1+parts), "list")
	var causes Causes
	for _, state := range a.states {
		if bits&state.bit == 0 {
			continue
		}
		for _, part := range state.summaries() {
			ids, causes = append(ids, part.id), causes.With(part.causes)
		}
	}
	return &unknown{id: hash(ids...), causes: causes}
}

// summaries can keep its result, because finish computes all histories before it writes anything.
func (state *carriedState) summaries() []*unknown {
	if state.historyParts == nil {
		name := state.placeholder.id
		state.historyParts = []*unknown{
			{id: hash(plainID(name)), causes: Causes{tplActions: actionsInText(name)}},
			withWritesSoFar(state.initialDigest), withWritesSoFar(state.stepDigest),
		}
	}
	return state.historyParts
}

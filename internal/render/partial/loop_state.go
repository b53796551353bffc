package partial

import "strconv"

// carriedState is something that one iteration of a template's loop passes to the next, such as $all in
//
//	{{ range .unknownList }}{{ $all = append $all . }}{{ end }}
//
// The number of iterations is unknown, so the body is evaluated with a placeholder in $all, which stands
// for its value at the start of any iteration.
type carriedState struct {
	// write names the variable or map entry, and valueBefore is its value before the loop.
	write       *write
	valueBefore any
	// log is set instead if the body modifies an unknown map, of which only a digest of writes is kept.
	log *writeLog

	placeholder *unknown
	// bit identifies the state. Every value that is computed from the placeholder inherits it in
	// Causes.loopPlaceholders, which shows which states depend on which.
	bit uint64
	// initialDigest covers valueBefore, and stepDigest what one iteration assigns. Both are set after the
	// last pass.
	initialDigest, stepDigest *unknown
	// historyParts are the summaries of the placeholder's id and of those two digests, once they are needed.
	historyParts []*unknown
}

func (state *carriedState) isWriteLog() bool { return state.log != nil }

// loopAnalysis finds the state that one loop carries, by evaluating its body in passes. In the example
// above, the first pass shows that the body assigns $all. The next one starts with a placeholder in $all,
// and may reach further assignments. That repeats until a pass finds nothing new.
type loopAnalysis struct {
	evaluator *Evaluator
	// startedAt is a time of Evaluator.clock. Values that are created later are local to the loop.
	startedAt int
	// causes say why the collection is unknown.
	causes Causes
	// firstBit is the first bit of Causes.loopPlaceholders that no enclosing loop uses.
	firstBit int

	// states are in the order in which they were found. The two maps index them.
	states            []*carriedState
	carriedByLocation map[location]*carriedState
	logs              map[*writeLog]bool
	// bits is the union of the bits of states, and histories caches history by such bits.
	bits      uint64
	histories map[uint64]*unknown
	// historiesByClosure has the same digests by the result of withIndirectPlaceholders, which many share.
	historiesByClosure map[uint64]*unknown
}

func (e *Evaluator) newLoopAnalysis(collection *unknown) *loopAnalysis {
	return &loopAnalysis{
		evaluator:          e,
		startedAt:          e.nextTimestamp(),
		causes:             collection.causes.withoutActions(),
		firstBit:           e.placeholderBitsInUse,
		carriedByLocation:  map[location]*carriedState{},
		logs:               map[*writeLog]bool{},
		histories:          map[uint64]*unknown{},
		historiesByClosure: map[uint64]*unknown{},
	}
}

func (a *loopAnalysis) precedesLoop(createdAt int) bool { return createdAt < a.startedAt }

// setPlaceholders puts each placeholder into its location, at the start of a pass.
func (a *loopAnalysis) setPlaceholders() {
	a.evaluator.placeholderBitsInUse = a.firstBit + len(a.states)
	for _, state := range a.states {
		if state.isWriteLog() {
			a.evaluator.appendToLog(state.log, digestOf(state.placeholder))
			continue
		}
		var value any = state.placeholder
		// Charts create maps lazily: {{ if not .cache }}{{ $_ := set . "cache" dict }}{{ end }}. Such an entry
		// cannot hold just anything, but only that map or its old value.
		if lazy := a.evaluator.lazyMapAt(state.write.location); lazy != nil {
			createdByEarlierIteration := newCondition(state.placeholder, "is made", unlikelyToHold)
			value = a.evaluator.choose(createdByEarlierIteration, lazy, state.valueBefore)
		}
		a.evaluator.writeToLocation(state.write, value)
	}
}

// addCarriedState tracks what a pass changed, and reports whether it learned anything that needs another pass.
func (a *loopAnalysis) addCarriedState(pass *branch, logged []*writeLog) (grew bool) {
	for _, w := range pass.writes {
		state := a.carriedByLocation[w.location]
		if state == nil {
			mapIsLocalToLoop := a.evaluator.allocations[w.location.mapAddress].createdAt > a.startedAt
			if mapIsLocalToLoop || same(w.after, a.evaluator.currentValue(w)) {
				continue // the next iteration sees no difference
			}
			state = a.trackLocation(w)
			grew = true
		}

		// The placeholder may be the old or the new value. So a `set` on it may modify the maps of both (its
		// aliases), and a `tpl` of it may run the {{ actions }} of both.
		values := []any{state.valueBefore, w.after}
		if a.evaluator.lazyMapAt(w.location) == nil {
			a.evaluator.addAliases(state.placeholder.aliases, values, 0)
		}
		if actions := a.evaluator.summarize(values).causes.tplActions; state.addActions(actions) {
			grew = true
		}
	}
	for _, l := range logged {
		if a.precedesLoop(l.createdAt) && !a.logs[l] {
			a.logs[l], grew = true, true
			a.track(&carriedState{log: l})
		}
	}
	return grew
}

func (a *loopAnalysis) trackLocation(w *write) *carriedState {
	state := a.track(&carriedState{write: w, valueBefore: a.evaluator.currentValue(w)})
	state.placeholder.mayBeMissing = !w.location.isVariable() // a map may lack the key, but a variable always exists
	justBeforeLoop := a.startedAt - 1
	state.placeholder.aliases = newAliasNode(justBeforeLoop)
	a.carriedByLocation[w.location] = state
	return state
}

// track gives carried state its placeholder and its bit.
func (a *loopAnalysis) track(state *carriedState) *carriedState {
	const lastBit = 63 // all further locations share it
	id := hash("carried", strconv.Itoa(a.evaluator.loopDepth), strconv.Itoa(len(a.states)))
	state.placeholder = &unknown{id: id, causes: a.causes, standInIsFiller: true}
	state.bit = 1 << min(a.firstBit+len(a.states), lastBit)
	state.placeholder.causes.loopPlaceholders |= state.bit
	a.states = append(a.states, state)
	a.bits |= state.bit
	return state
}

// addActions notes that the carried value may hold template actions, for `tpl`, and reports if that is
// new.
func (state *carriedState) addActions(more actionSet) (grew bool) {
	all := state.placeholder.causes.tplActions | more.possiblyOutsideStandIn()
	if all == state.placeholder.causes.tplActions {
		return false
	}
	placeholder := *state.placeholder
	placeholder.causes.tplActions = all
	state.placeholder = &placeholder
	return true
}

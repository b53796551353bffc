package partial

import (
	"slices"
	"strconv"
)

// This file evaluates a `range` over an unknown number of elements, such as an encrypted list.
//
// One iteration can read what an earlier one assigned, as in `$all = append $all .`. So the body is
// evaluated in passes, with a placeholder in every location (variable or map entry) that it changes,
// until no new location turns up. A result that used a placeholder then gets a digest of the location's
// value before the loop, and of how the body changes it. That digest differs between revisions if the
// result may.

// maxPasses limits how often the body is evaluated.
const maxPasses = 8

// loopEffect is what the unknown iterations of a loop do besides writing output.
type loopEffect int

const (
	changesNothing loopEffect = iota
	// changesState is for iterations that assign to something outside the loop.
	changesState
	// readsState is for iterations that also read what an earlier one assigned.
	readsState
)

// carriedState is what one iteration passes to the next. Either write is set, for a variable or map
// entry, or log, for the record of writes to the maps inside an unknown value.
type carriedState struct {
	write *write
	log   *editLog
	// placeholder stands for the value at the start of any iteration.
	valueBefore any
	placeholder *unknown
	// initialDigest covers valueBefore, and stepDigest what one iteration assigns.
	initialDigest, stepDigest *unknown
	// bit is set in Causes.carried of every value that depends on the placeholder.
	bit uint64
}

// loopAnalysis finds the state that one loop carries.
type loopAnalysis struct {
	*Evaluator
	// startedAt is a time of Evaluator.clock. Values that are created later are local to the loop.
	startedAt int
	causes    Causes
	// firstBit is the first bit of Causes.carried that no enclosing loop uses.
	firstBit          int
	carried           []*carriedState
	carriedByLocation map[location]*carriedState
	logs              map[*editLog]bool
	// bits is the union of the bits of carried, and histories caches history by such bits.
	bits      uint64
	histories map[uint64]*unknown
}

// evalUnknownIterations evaluates the loop body for any number of elements beyond those of the
// collection's stand-in (the concrete value used in its place).
func (e *Evaluator) evalUnknownIterations(l *loop, collection *unknown) loopEffect {
	iterationID := "further 0 at depth " + strconv.Itoa(e.loopDepth)
	when := e.simplify(and(newCondition(collection, iterationID, false), e.truthOf(l.stopped.value).not()))
	if when.predicate == nil {
		return changesNothing
	}

	c := &loopAnalysis{
		Evaluator: e, startedAt: e.nextTimestamp(), causes: collection.causes.withoutActions(), firstBit: e.carriedBits,
		carriedByLocation: map[location]*carriedState{}, logs: map[*editLog]bool{}, histories: map[uint64]*unknown{},
	}
	defer func() { e.carriedBits = c.firstBit }()
	body := func() (any, error) {
		c.setPlaceholders()
		key, element := unknownKey(collection, iterationID), unknownElement(collection, iterationID)
		key.standIn = fillerText
		key.arbitraryStandIn, element.arbitraryStandIn = true, true
		if c.carriedByLocation[location{variable: l.stopped}] == nil {
			return e.loopBody(l, key, element)()
		}
		return nil, e.evalIteration(l, constant(true), key, element)
	}

	for range maxPasses {
		logsBefore, aliasesBefore, retiredBefore := len(e.loggedWrites), len(e.aliasEdgeTimes), len(e.retiredMapTimes)
		pass := e.evalBranch(when, body)
		if pass.err != nil {
			return changesNothing // Helm would fail with a further element, so there is none
		}

		// Repeat while a pass finds new state from before the loop: a location, an alias of a map, or a
		// map that can no longer be treated as created on first use (lazy).
		grew := c.addCarriedState(pass, e.loggedWrites[logsBefore:])
		addedAlias := slices.ContainsFunc(e.aliasEdgeTimes[aliasesBefore:], c.precedesLoop)
		retiredLazyMap := slices.ContainsFunc(e.retiredMapTimes[retiredBefore:], c.precedesLoop)
		if !grew && !addedAlias && !retiredLazyMap {
			return c.finish(pass)
		}
	}
	e.giveUp("a loop over an unknown value assigns to too many places")
	return changesNothing
}

func (c *loopAnalysis) precedesLoop(createdAt int) bool { return createdAt < c.startedAt }

// setPlaceholders puts each placeholder into its location, at the start of a pass.
func (c *loopAnalysis) setPlaceholders() {
	c.carriedBits = c.firstBit + len(c.carried)
	for _, p := range c.carried {
		if p.log != nil {
			c.appendToLog(p.log, p.placeholder)
			continue
		}
		var value any = p.placeholder
		if lazy := c.lazyMapAt(p.write.location); lazy != nil {
			value = c.choose(newCondition(p.placeholder, "is made", false), lazy, p.valueBefore)
		}
		c.writeToLocation(p.write, value)
	}
}

// addCarriedState tracks what a pass changed, and reports whether any of it had no placeholder yet.
func (c *loopAnalysis) addCarriedState(pass *branch, logged []*editLog) (grew bool) {
	for _, w := range pass.writes {
		p := c.carriedByLocation[w.location]
		if p == nil {
			// The loop's own maps are new in every pass.
			if c.allocations[w.location.dict].createdAt > c.startedAt || same(w.after, c.currentValue(w)) {
				continue
			}
			p = c.track(&carriedState{write: w, valueBefore: c.currentValue(w)})
			p.placeholder.optional = w.variable == nil
			p.placeholder.aliases = newAliasNode(c.startedAt - 1)
			grew = true
			c.carriedByLocation[w.location] = p
		}
		values := []any{p.valueBefore, w.after}
		if c.lazyMapAt(w.location) == nil {
			c.addAliases(p.placeholder.aliases, values, 0)
		}
		grew = p.addActions(c.summarize(values).causes.actions) || grew
	}
	for _, l := range logged {
		if l.createdAt < c.startedAt && !c.logs[l] {
			c.logs[l], grew = true, true
			c.track(&carriedState{log: l})
		}
	}
	return grew
}

// track gives carried state its placeholder and its bit.
func (c *loopAnalysis) track(p *carriedState) *carriedState {
	const lastBit = 63 // all further locations share it
	p.placeholder = &unknown{id: hash("carried", strconv.Itoa(c.loopDepth), strconv.Itoa(len(c.carried))), causes: c.causes, arbitraryStandIn: true}
	p.bit = 1 << min(c.firstBit+len(c.carried), lastBit)
	p.placeholder.causes.carried |= p.bit
	c.carried = append(c.carried, p)
	c.bits |= p.bit
	return p
}

// addActions notes that the carried value may hold template actions, for `tpl`, and reports if that is
// new.
func (p *carriedState) addActions(more actionSet) (grew bool) {
	all := p.placeholder.causes.actions | more.derived()
	if all == p.placeholder.causes.actions {
		return false
	}
	placeholder := *p.placeholder
	placeholder.causes.actions = all
	p.placeholder = &placeholder
	return true
}

// finish emits the output of the last pass, and gives each location its value after the loop.
func (c *loopAnalysis) finish(pass *branch) loopEffect {
	effect := changesNothing
	for _, p := range c.carried {
		effect = max(effect, changesState)
		p.initialDigest = c.summarize(p.valueBefore)
		if p.log != nil {
			p.stepDigest = p.log.digest
			continue
		}
		p.stepDigest = c.summarize(withoutPlaceholder(pass.writesByLocation[p.write.location].after, p.placeholder))
		if p.stepDigest.causes.carried&c.bits != 0 {
			effect = readsState
		}
	}

	// In the output, replace the dependency on a placeholder by the history of its location.
	pass.output = slices.Clone(pass.output)
	for i := range pass.output {
		if piece := &pass.output[i]; piece.causes.carried&c.bits != 0 {
			resolved := c.withHistory(&unknown{id: piece.id, causes: piece.causes})
			piece.id, piece.causes = resolved.id, resolved.causes
			piece.encoded = nil
			effect = readsState
		}
	}
	c.emitBranch(pass, true)

	// After the loop, each location holds either its old value or an unknown result.
	results := make([]*unknown, len(c.carried))
	for i, p := range c.carried {
		results[i] = c.withHistory(p.stepDigest)
	}
	for i, p := range c.carried {
		if p.log != nil {
			p.log.digest = results[i]
			continue
		}
		result := derive(results[i], "loop result", pass.when.key())
		result.causes = result.causes.With(pass.when.causes)
		result.causes.actions = result.causes.actions.derived()
		result.arbitraryStandIn = true
		result.optional, result.aliases = p.placeholder.optional, p.placeholder.aliases
		var value any = result
		if lazy := c.lazyMapAt(p.write.location); lazy != nil {
			value = lazy
		}
		c.writeToLocation(p.write, c.choose(newCondition(result, "replaces place "+strconv.Itoa(i), false), value, p.valueBefore))
	}
	return effect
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

// history returns a digest of the carried state that a value depends on, directly or not, or nil.
func (c *loopAnalysis) history(causes Causes) *unknown {
	used := causes.carried & c.bits
	if used == 0 {
		return nil
	}
	if digest := c.histories[used]; digest != nil {
		return digest
	}
	// Add the state that those locations depend on in turn, until no more is found.
	all := used
	for before := uint64(0); before != all; {
		before = all
		for _, p := range c.carried {
			if all&p.bit != 0 {
				all |= p.stepDigest.causes.carried
			}
		}
	}
	var parts []any
	for _, p := range c.carried {
		if all&p.bit != 0 {
			parts = append(parts, p.placeholder.id, p.initialDigest, p.stepDigest)
		}
	}
	c.histories[used] = c.summarize(parts)
	return c.histories[used]
}

// withHistory makes a value depend on the history of the placeholders that it used.
func (c *loopAnalysis) withHistory(u *unknown) *unknown {
	history := c.history(u.causes)
	if history == nil {
		return u
	}
	out := joinDigests(u, history)
	out.causes.carried &= 1<<c.firstBit - 1 // those of the enclosing loops
	return out
}

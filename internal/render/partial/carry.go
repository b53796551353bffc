package partial

import (
	"slices"
	"strconv"
)

// This file evaluates a loop for any number of elements that are not known.
//
// What one iteration assigns, the next can read. So the body is evaluated with a placeholder in
// every place that it changes, until no further place turns up. A result that used a placeholder
// then depends on the first value of that place, and on how the body changes it.

// maxPasses ends the search for what a loop changes.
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

// carried is a place that a loop changes: a variable, the entry of a map, or an edit log.
type carried struct {
	write *write
	log   *editLog
	// first is the value before the loop, and placeholder the one before any iteration.
	first       any
	placeholder *unknown
	// initial is the digest of the first value, and step that of what one iteration puts there.
	initial, step *unknown
	// bit is set in the causes of what depends on the placeholder.
	bit uint64
}

// carrier finds the places that one loop changes.
type carrier struct {
	*Evaluator
	// start tells what the loop makes from what it shares.
	start int
	// causes are those of the collection.
	causes Causes
	// firstBit is the first bit of Causes.carried that no enclosing loop uses.
	firstBit int
	places   []*carried
	written  map[place]*carried
	logs     map[*editLog]bool
	// bits are those of all places.
	bits      uint64
	histories map[uint64]*unknown
}

// furtherIterations stands for any number of elements that the stand-in lacks.
func (e *Evaluator) furtherIterations(l *loop, of *unknown) loopEffect {
	at := "further 0 at depth " + strconv.Itoa(e.loopDepth)
	when := e.decide(and(ask(of, at, false), e.truth(l.stopped.value).not()))
	if when.test == nil {
		return changesNothing
	}
	c := &carrier{
		Evaluator: e, start: e.tick(), causes: of.causes.withoutCode(), firstBit: e.carriedBits,
		written: map[place]*carried{}, logs: map[*editLog]bool{}, histories: map[uint64]*unknown{},
	}
	defer func() { e.carriedBits = c.firstBit }()
	body := func() (any, error) {
		c.setPlaceholders()
		key, element := keyOf(of, at), elementOf(of, at)
		key.standIn, key.invented, element.invented = filler, true, true
		if c.written[place{variable: l.stopped}] == nil {
			return e.loopBody(l, key, element)()
		}
		return nil, e.iteration(l, constant(true), key, element)
	}
	for range maxPasses {
		logged, holdings, retired := len(e.logged), len(e.holdingAges), len(e.retiredBirths)
		pass := e.explore(when, body)
		if pass.err != nil {
			return changesNothing // a render with a further element fails
		}
		grew := c.addPlaces(pass, e.logged[logged:])
		holdsMore := slices.ContainsFunc(e.holdingAges[holdings:], c.precedesLoop)
		retiredMore := slices.ContainsFunc(e.retiredBirths[retired:], c.precedesLoop)
		if !grew && !holdsMore && !retiredMore {
			return c.finish(pass)
		}
	}
	e.giveUp("a loop over an unknown value assigns to too many places")
	return changesNothing
}

func (c *carrier) precedesLoop(born int) bool { return born < c.start }

func (c *carrier) setPlaceholders() {
	c.carriedBits = c.firstBit + len(c.places)
	for _, p := range c.places {
		if p.log != nil {
			c.log(p.log, p.placeholder)
			continue
		}
		var value any = p.placeholder
		if lazy := c.lazyMapAt(p.write.place); lazy != nil {
			value = c.choose(ask(p.placeholder, "is made", false), lazy, p.first)
		}
		c.rewrite(p.write, value)
	}
}

// addPlaces reports whether a pass found anything that its placeholders did not cover.
func (c *carrier) addPlaces(pass *branch, logged []*editLog) (grew bool) {
	for _, w := range pass.writes {
		p := c.written[w.place]
		if p == nil {
			// The loop's own maps are new in every pass.
			if c.births[w.place.dict].time > c.start || same(w.after, c.read(w)) {
				continue
			}
			p, grew = c.addPlace(&carried{write: w, first: c.read(w)}), true
			p.placeholder.optional, p.placeholder.contents = w.variable == nil, newContents(c.start-1)
			c.written[w.place] = p
		}
		values := []any{p.first, w.after}
		if c.lazyMapAt(w.place) == nil {
			c.hold(p.placeholder.contents, values, 0)
		}
		grew = p.addCode(c.summarize(values).causes.code) || grew
	}
	for _, l := range logged {
		if l.born < c.start && !c.logs[l] {
			c.logs[l], grew = true, true
			c.addPlace(&carried{log: l})
		}
	}
	return grew
}

func (c *carrier) addPlace(p *carried) *carried {
	const lastBit = 63 // it serves all further places
	p.placeholder = &unknown{id: hash("carried", strconv.Itoa(c.loopDepth), strconv.Itoa(len(c.places))), causes: c.causes, invented: true}
	p.bit = 1 << min(c.firstBit+len(c.places), lastBit)
	p.placeholder.causes.carried |= p.bit
	c.places, c.bits = append(c.places, p), c.bits|p.bit
	return p
}

func (p *carried) addCode(more code) (grew bool) {
	all := p.placeholder.causes.code | more.unseen()
	if all == p.placeholder.causes.code {
		return false
	}
	placeholder := *p.placeholder
	placeholder.causes.code = all
	p.placeholder = &placeholder
	return true
}

// finish writes the output of the last pass, and gives each place its result.
func (c *carrier) finish(pass *branch) loopEffect {
	effect := changesNothing
	for _, p := range c.places {
		effect = max(effect, changesState)
		p.initial = c.summarize(p.first)
		if p.log != nil {
			p.step = p.log.digest
			continue
		}
		p.step = c.summarize(withoutPlaceholder(pass.places[p.write.place].after, p.placeholder))
		if p.step.causes.carried&c.bits != 0 {
			effect = readsState
		}
	}
	pass.output = slices.Clone(pass.output)
	for i := range pass.output {
		if piece := &pass.output[i]; piece.causes.carried&c.bits != 0 {
			resolved := c.resolved(&unknown{id: piece.id, causes: piece.causes})
			piece.id, piece.causes, piece.encoded, effect = resolved.id, resolved.causes, nil, readsState
		}
	}
	c.emitBranch(pass, true)
	results := make([]*unknown, len(c.places))
	for i, p := range c.places {
		results[i] = c.resolved(p.step)
	}
	for i, p := range c.places {
		if p.log != nil {
			p.log.digest = results[i]
			continue
		}
		result := derive(results[i], "loop result", pass.when.key())
		result.causes = result.causes.With(pass.when.causes)
		result.causes.code = result.causes.code.unseen()
		result.invented, result.optional, result.contents = true, p.placeholder.optional, p.placeholder.contents
		var value any = result
		if lazy := c.lazyMapAt(p.write.place); lazy != nil {
			value = lazy
		}
		c.rewrite(p.write, c.choose(ask(result, "replaces place "+strconv.Itoa(i), false), value, p.first))
	}
	return effect
}

// withoutPlaceholder marks the alternatives in which an iteration leaves a place as it is.
// They do not make the result depend on the first value, which stays an alternative of its own.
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

// history is the digest of the places that a value with these causes depends on, or nil.
func (c *carrier) history(causes Causes) *unknown {
	used := causes.carried & c.bits
	if used == 0 {
		return nil
	}
	if digest := c.histories[used]; digest != nil {
		return digest
	}
	all := used
	for before := uint64(0); before != all; {
		before = all
		for _, p := range c.places {
			if all&p.bit != 0 {
				all |= p.step.causes.carried
			}
		}
	}
	var parts []any
	for _, p := range c.places {
		if all&p.bit != 0 {
			parts = append(parts, p.placeholder.id, p.initial, p.step)
		}
	}
	c.histories[used] = c.summarize(parts)
	return c.histories[used]
}

// resolved makes a value depend on the history of the placeholders that it used.
func (c *carrier) resolved(u *unknown) *unknown {
	history := c.history(u.causes)
	if history == nil {
		return u
	}
	out := joined(u, history)
	out.causes.carried &= 1<<c.firstBit - 1 // those of the enclosing loops
	return out
}

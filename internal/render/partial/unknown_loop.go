package partial

import (
	"slices"
	"strconv"
)

// evalUnknownIterations evaluates the body of a template's `range` for any number of unknown elements,
// such as those of an encrypted list. One iteration can read what an earlier one assigned:
//
//	{{ range .unknownList }}{{ if $a }}{{ $b = true }}{{ end }}{{ $a = true }}{{ end }}
//
// So the body is evaluated in passes until a fixed point, with an unknown placeholder in everything that
// an earlier pass changed. If both variables start as false:
//
//	pass 1   finds that the body assigns to $a
//	pass 2   has a placeholder in $a, so it enters the `if` and finds $b
//	pass 3   has placeholders in both and finds nothing new, so it stands for every iteration
func (e *Evaluator) evalUnknownIterations(l *loop, collection *unknown) loopEffect {
	iterationID := unknownIterationLabel + strconv.Itoa(e.loopDepth)
	// The rendered text assumes that there is no further element, but the analysis covers both answers.
	hasMoreElements := newCondition(collection, iterationID, unlikelyToHold)
	continues := e.simplify(and(hasMoreElements, e.truthOf(l.stopped.value).not()))
	if continues.isKnown() { // as after a certain `break`
		return changesNothing
	}

	analysis := e.newLoopAnalysis(collection)
	// A value records the placeholders that it depends on in a bit set. Free this loop's bits for later loops.
	defer func() { e.placeholderBitsInUse = analysis.firstBit }()
	body := func() (any, error) { return analysis.evalBody(l, collection, iterationID) }

	for range maxPasses {
		before := e.currentLogLengths()
		pass := e.evalBranch(continues, body)
		if pass.err != nil {
			return changesNothing // Helm would fail with a further element, so there is none
		}
		foundState := analysis.addCarriedState(pass, e.loggedWrites[before.writes:])
		if !foundState && !analysis.aliasingChangedSince(before) {
			effect := analysis.finish(pass)
			e.releaseBuffer(pass.output)
			return effect
		}
		e.releaseBuffer(pass.output)
	}
	e.giveUp("following the assignments in a loop over an unknown value exceeds the limit of %d passes", maxPasses)
	return changesNothing
}

// unknownIterationLabel is only hashed. Its words mean nothing, but stored approvals depend on them.
const unknownIterationLabel = "further 0 at depth "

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

// evalBody evaluates one pass, with an unknown key and element.
func (a *loopAnalysis) evalBody(l *loop, collection *unknown, iterationID string) (any, error) {
	a.setPlaceholders()
	key, element := unknownKey(collection, iterationID), unknownElement(collection, iterationID)
	// An unknown value is rendered as its stand-in, normally its probable value. These two have none, so
	// they get a dummy (filler): a word for the key, which is a scalar, and nil for the element of any type.
	key.standIn = fillerText
	key.standInIsFiller, element.standInIsFiller = true, true

	mayFollowBreak := a.carriedByLocation[location{variable: l.stopped}] != nil
	if mayFollowBreak {
		return nil, a.evaluator.evalIteration(l, constant(true), key, element) // it tests l.stopped first
	}
	return a.evaluator.loopBody(l, key, element)()
}

// logLengths marks a place in the evaluator's append-only logs, to find what a pass adds to them.
type logLengths struct{ writes, aliasEdges, unsharedMaps int }

func (e *Evaluator) currentLogLengths() logLengths {
	return logLengths{writes: len(e.loggedWrites), aliasEdges: len(e.aliasEdgeTimes), unsharedMaps: len(e.unsharedMapTimes)}
}

// aliasingChangedSince reports whether a pass changed which values from before the loop may be the same
// map. The writes of another pass may then reach other places.
func (a *loopAnalysis) aliasingChangedSince(before logLengths) bool {
	// Both logs hold the creation times of the values concerned. The first grows when one value may have
	// become an alias of another. The second grows when branches stop sharing a map that the chart creates
	// on first use.
	newlyAliased := a.evaluator.aliasEdgeTimes[before.aliasEdges:]
	noLongerShared := a.evaluator.unsharedMapTimes[before.unsharedMaps:]
	return slices.ContainsFunc(newlyAliased, a.precedesLoop) || slices.ContainsFunc(noLongerShared, a.precedesLoop)
}

package flow

// inputSet is a set of tracked inputs. Each has a bit, which analysisRun.trackedInputBits assigns.
type inputSet uint64

func (s inputSet) without(other inputSet) inputSet { return s &^ other }

// Taint records the tracked inputs whose change changes a value. For the input s:
//
//	"a-${var.s}"            yes
//	provider::x::y(var.s)   maybe, because the function is unknown
//	true ? "x" : var.s      neither
type Taint struct {
	// No input is in both sets.
	yes, maybe inputSet
	// yesForSomeAttributes matters if one taint stands for all attributes of an object, as in a loop
	// over it. It holds the inputs of yes that change only some of them. Those certainly change the
	// object, but only maybe the attribute that is read from it later.
	yesForSomeAttributes inputSet

	// The other fields are kept only if a single input is tracked.

	// payloadEncodings is 0 unless the value contains the bootstrap payload.
	payloadEncodings Form
	// dependencyPath is the chain of references from the input to the value, which findings show.
	dependencyPath *stepChain
}

func (t Taint) yesForAllAttributes() inputSet { return t.yes.without(t.yesForSomeAttributes) }

func (t Taint) holdsPayload() bool { return t.payloadEncodings != 0 }

// None reports whether the value depends on no source.
func (t Taint) None() bool { return t.yes|t.maybe == 0 }

// certainty returns how certainly the value depends on the source with this bit.
func (t Taint) certainty(bit inputSet) Certainty {
	switch {
	case t.yes&bit != 0:
		return Yes
	case t.maybe&bit != 0:
		return Maybe
	}
	return No
}

// join returns the taint of a value that changes when either a or b does.
func join(a, b Taint) Taint {
	out := Taint{yes: a.yes | b.yes, payloadEncodings: a.payloadEncodings | b.payloadEncodings, dependencyPath: a.dependencyPath}
	out.maybe = (a.maybe | b.maybe).without(out.yes)
	out.yesForSomeAttributes = out.yes.without(a.yesForAllAttributes() | b.yesForAllAttributes())

	// A finding shows one path, so keep the more certain one.
	onlySecondIsCertain := a.yes == 0 && b.yes != 0
	prefersSecond := a.dependencyPath == nil || onlySecondIsCertain
	if prefersSecond && b.dependencyPath != nil {
		out.dependencyPath = b.dependencyPath
	}
	return out
}

// intersect returns the taint of a value that changes only when both a and b do. b is the content
// and a only decides when it is sent, so the encodings and the path are those of b.
func intersect(a, b Taint) Taint {
	out := Taint{yes: a.yes & b.yes, payloadEncodings: b.payloadEncodings, dependencyPath: b.dependencyPath}
	out.maybe = (a.yes | a.maybe) & (b.yes | b.maybe) &^ out.yes
	if out.None() {
		return Taint{}
	}
	return out
}

// atMost lowers the taint to certainty c.
func (t Taint) atMost(c Certainty) Taint {
	switch c {
	case No:
		return Taint{}
	case Maybe:
		t.maybe, t.yes = t.maybe|t.yes, 0
	}
	return t
}

// ofOneAttribute returns the taint of a single attribute, given that of all attributes merged.
func (t Taint) ofOneAttribute() Taint {
	t.maybe |= t.yes & t.yesForSomeAttributes
	t.yes &^= t.yesForSomeAttributes
	t.yesForSomeAttributes = 0
	return t
}

// withStep adds a step to the dependency path. It calls step only if the taint has one.
func (t Taint) withStep(step func() Step) Taint {
	if t.dependencyPath != nil {
		t.dependencyPath = t.dependencyPath.withStep(step())
	}
	return t
}

// Certainty is No, Maybe or Yes.
type Certainty int8

// Not swaps Yes and No, and keeps Maybe.
func Not(c Certainty) Certainty { return Yes - c }

// The certainties are ordered, so min means "and" and max means "or".
const (
	No Certainty = iota
	Maybe
	Yes
)

// String is for tests and debugging.
func (c Certainty) String() string { return [...]string{"no", "maybe", "yes"}[c] }

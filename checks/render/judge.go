package render

import (
	"fmt"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// Verdict is the answer for one comparison.
type Verdict string

// The verdicts, worst first.
const (
	VersionUnreadable Verdict = "version-unreadable"
	UnequalBundles    Verdict = "unequal-bundles"
	VersionLowered    Verdict = "version-lowered"
	MissingBump       Verdict = "missing-bump"
	StalePin          Verdict = "stale-pin"
	NeedlessBump      Verdict = "needless-bump"
	Unpinned          Verdict = "unpinned"
	OK                Verdict = "ok"
)

// verdicts lists them from worst to best.
var verdicts = [...]Verdict{
	VersionUnreadable, UnequalBundles, VersionLowered, MissingBump, StalePin, NeedlessBump, Unpinned, OK,
}

// Worst returns the worst of the verdicts, OK for none.
func Worst(list ...Verdict) Verdict {
	for _, v := range verdicts {
		if slices.Contains(list, v) {
			return v
		}
	}
	return OK
}

// Comparison is what the rules judge: a head side against what was there before
// (Base), against a pin, or both.
type Comparison struct {
	Head, Base *Side
	// Chart is true if the sides are renders of a Helm chart.
	Chart bool
	// Pinned is the pin's accepted state; nil when HasPin and not pinned yet.
	Pinned *Pinned
	HasPin bool
	// Object is set when one object is judged by itself (GitOps form).
	Object *model.ObjectRef
	// Where findings point.
	Where model.Position
	// PinCommand is how to accept the head state.
	PinCommand string
}

// Verdict goes from the worst to the best: what cannot be read or
// compared comes first, then the worst of the comparisons with base and pin.
func (c *Comparison) Verdict() Verdict {
	if c.versionErr() != nil {
		return VersionUnreadable
	}
	if len(c.Unequal()) > 0 {
		return UnequalBundles
	}
	return Worst(c.againstBase(), c.againstPin())
}

// againstBase holds that a renderer change is a desired-state change, not drift. Machines tell
// the two apart by the version in their input hash, so it must move exactly when the output does.
func (c *Comparison) againstBase() Verdict {
	if c.Base == nil {
		return OK
	}

	output := c.outputSince(c.Base)
	switch c.Head.Version.since(c.Base.Version) {
	case lowered:
		return VersionLowered
	case unbumped:
		if output == rendererChanged && !c.acceptedUnbumped() {
			return MissingBump // every node would look drifted, and none be corrected
		}
	case bumped:
		if output == unchangedRendering {
			return NeedlessBump // a rebuild with unchanged rendering must not touch nodes
		}
	}
	return OK
}

// againstPin holds that the version and the pinned fingerprint move together.
func (c *Comparison) againstPin() Verdict {
	if !c.HasPin {
		return OK
	}
	if c.Pinned == nil {
		return Unpinned
	}

	pin := c.Pinned.Side()
	output := c.outputSince(pin)
	switch c.Head.Version.since(pin.Version) {
	case lowered:
		return VersionLowered
	case unbumped:
		if output == rendererChanged {
			return MissingBump
		}
		if output == inputsWidened {
			return StalePin
		}
	case bumped:
		if output == rendererChanged || output == inputsWidened {
			return StalePin
		}
		if output == unchangedRendering {
			return NeedlessBump
		}
	}
	return OK
}

// outputChange is how the output of the head relates to an earlier one.
type outputChange int

const (
	// rendererChanged means that the same inputs give other output.
	rendererChanged outputChange = iota
	unchangedRendering
	// unchangedWhereCompared leaves a bump to the author's judgment: the rest may need one.
	unchangedWhereCompared
	// inputsWidened means that there are new cases, and that the others render as before.
	inputsWidened
)

func (c *Comparison) outputSince(earlier *Side) outputChange {
	compared := c.HeadAgainst(earlier)
	if len(compared.casesAddedSince(earlier)) > 0 {
		if compared.inCasesOf(earlier).rendersAs(earlier) {
			return inputsWidened
		}
		return rendererChanged
	}

	switch {
	case !compared.rendersAs(earlier):
		return rendererChanged
	case compared != c.Head:
		return unchangedWhereCompared
	case c.HasPin && !compared.sameFingerprint(earlier):
		return unchangedWhereCompared // a pin that covers the build version asks for the bump
	}
	return unchangedRendering
}

// acceptedUnbumped reports whether the pin says, with a reason, that this very output
// was accepted without a new version.
func (c *Comparison) acceptedUnbumped() bool {
	if c.Pinned == nil || c.Pinned.Unbumped == "" {
		return false
	}

	pin := c.Pinned.Side()
	if !c.HeadAgainst(pin).sameFingerprint(pin) {
		return false
	}
	return c.Pinned.firstLines || !c.onlyFirstLinesDiffer()
}

// Skipped returns how many versions were jumped over, 0 for none. Only a changed
// output counts: a needless bump is told as such.
func (c *Comparison) Skipped() int64 {
	earlier := c.Base
	if earlier == nil && c.Pinned != nil {
		earlier = c.Pinned.Side()
	}
	if earlier == nil || c.versionErr() != nil {
		return 0
	}

	if c.outputSince(earlier) != rendererChanged {
		return 0
	}
	if earlier.Version.Semantic != "" || c.Head.Version.Semantic != "" {
		return 0
	}
	return max(0, c.Head.Version.Number-earlier.Version.Number-1)
}

// sides are the base, if there is one, and the head.
func (c *Comparison) sides() []*Side {
	return lists.Filter([]*Side{c.Base, c.Head}, func(s *Side) bool { return s != nil })
}

func (c *Comparison) versionErr() error {
	for _, side := range c.sides() {
		if side.VersionErr != nil {
			return side.VersionErr
		}
	}
	return nil
}

// Unequal names the documents that only some bundles of a case have.
func (c *Comparison) Unequal() []string {
	var out []string
	for _, side := range c.sides() {
		for _, o := range side.Outputs {
			for _, label := range o.Unequal {
				out = append(out, inCase(o.Case, label))
			}
		}
	}
	return lists.Set(out)
}

func inCase(name, label string) string {
	if name == "" {
		return label
	}
	return fmt.Sprintf("%s of case %s", label, name)
}

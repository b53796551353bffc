package render

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// Verdict says whether a change of rendered output and its render version are consistent.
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

// verdicts lists all verdicts, worst first.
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

// Comparison checks that a chart or generator changes its output only together with its version. It compares
// the new version and output, Head, with those before the change, Base, with those that a RenderPin file has
// recorded, Pinned, or with both:
//
//	version   output    against Base     against Pinned
//	same      same      OK               OK
//	same      differs   MissingBump      MissingBump
//	raised    same      NeedlessBump     NeedlessBump
//	raised    differs   OK               StalePin
//	lowered   any       VersionLowered   VersionLowered
type Comparison struct {
	Head, Base *Side
	// HeadWithoutFlags is set if flags such as --open-embedded changed how Head was hashed. It is the
	// same output under the pin's own options, for comparing with stored digests.
	HeadWithoutFlags *Side
	// Chart is true if the sides are renders of a Helm chart.
	Chart bool
	// Pinned is the pin's accepted state. It is nil if the pin file has none yet.
	Pinned *Pinned
	// HasPin is true if there is a pin file.
	HasPin bool
	// Object is set if a single object is compared by its own version.
	Object *model.ObjectRef
	// Where is the position of findings.
	Where model.Position
	// PinCommand is the command that pins the head.
	PinCommand string
}

// Verdict returns the worst outcome. Input that cannot be read or compared takes precedence over the
// comparisons with base and pin.
func (c *Comparison) Verdict() Verdict {
	if c.versionErr() != nil {
		return VersionUnreadable
	}
	if len(c.Unequal()) > 0 {
		return UnequalBundles
	}
	return Worst(c.againstBase(), c.againstPin())
}

// againstBase requires the version to change exactly when the output does. Machines are updated when
// the version changes, and only then.
func (c *Comparison) againstBase() Verdict {
	if c.Base == nil {
		return OK
	}

	output := c.outputChangeSince(c.Base)
	switch c.Head.Version.changeSince(c.Base.Version) {
	case lowered:
		return VersionLowered
	case unbumped:
		if output == outputDiffers && !c.pinAcceptsWithoutBump() {
			return MissingBump // running machines would never get the new output
		}
	case bumped:
		if output == outputIsSame {
			return NeedlessBump // machines would be updated for nothing
		}
	}
	return OK
}

// againstPin requires the version and the pinned fingerprint to change together.
func (c *Comparison) againstPin() Verdict {
	if !c.HasPin {
		return OK
	}
	if c.Pinned == nil {
		return Unpinned
	}

	pin := c.Pinned.Side()
	output := c.outputChangeSince(pin)
	switch c.Head.Version.changeSince(pin.Version) {
	case lowered:
		return VersionLowered
	case unbumped:
		if output == outputDiffers {
			return MissingBump
		}
		if output == onlyCasesAdded {
			return StalePin // A new set of inputs needs no new version, but the pin must record its output.
		}
	case bumped:
		if output == outputDiffers || output == onlyCasesAdded {
			return StalePin
		}
		if output == outputIsSame {
			return NeedlessBump
		}
	}
	return OK
}

// pinAcceptsWithoutBump reports whether the user has waived the new version: the RenderPin records exactly
// this output, and gives a reason under "unbumped".
func (c *Comparison) pinAcceptsWithoutBump() bool {
	if c.Pinned == nil || c.Pinned.Unbumped == "" {
		return false
	}

	pin := c.Pinned.Side()
	pinnedPartOfHead := c.HeadAgainst(pin)
	if !pinnedPartOfHead.sameFingerprint(pin) {
		return false
	}

	// Older pins do not record scripts with a secret, or first lines such as #cloud-config. If nothing else
	// changes, such a pin still matches, although the user has never accepted this change.
	base, head := c.Base.withFilesHashedLike(pin), c.HeadAgainst(c.Base).withFilesHashedLike(pin)
	if !c.Pinned.coversScripts {
		base, head = base.withoutScripts(), head.withoutScripts()
	}
	if !c.Pinned.coversFirstLines {
		base, head = base.withoutFirstLines(), head.withoutFirstLines()
	}
	return !base.sameFingerprint(head)
}

// Skipped returns how many version numbers were skipped. It returns 0 if the output is unchanged, which
// is reported as a needless bump instead.
func (c *Comparison) Skipped() int64 {
	earlier := c.Base
	if earlier == nil && c.Pinned != nil {
		earlier = c.Pinned.Side()
	}
	if earlier == nil || c.versionErr() != nil {
		return 0
	}

	if c.outputChangeSince(earlier) != outputDiffers {
		return 0
	}
	if earlier.Version.Semantic != "" || c.Head.Version.Semantic != "" {
		return 0 // Only plain numbers are expected to count up by one.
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

// Unequal is for bundles: several renders of the same inputs, which may differ only in their secrets. It
// names the documents that some of them lack.
func (c *Comparison) Unequal() []string {
	var out []string
	for _, side := range c.sides() {
		for _, o := range side.Outputs {
			for _, label := range o.Unequal {
				out = append(out, c.withCaseName(o.Case, label))
			}
		}
	}
	return lists.SortedUnique(out)
}

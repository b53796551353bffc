package render

import (
	"fmt"
	"maps"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/checks"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/lists"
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

// Side is one state of a renderer: its version and what it renders.
type Side struct {
	Version Version
	// VersionErr says why the version cannot be read; the version is then meaningless.
	VersionErr error
	Outputs    []Output
	Digests    Digests

	// withoutFiles is set for a pin that covers only manifests.
	withoutFiles bool
	// mayLackFirstLines is set for a pin that does not say that it covers first lines.
	mayLackFirstLines bool
}

// NewSide digests outputs.
func NewSide(v Version, versionErr error, outputs []Output) *Side {
	return &Side{Version: v, VersionErr: versionErr, Outputs: outputs, Digests: Digest(outputs)}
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
	Object *checks.ObjectRef
	// Where findings point.
	Where checks.Position
	// PinCommand is how to accept the head state.
	PinCommand string
}

// Verdict goes from the worst to the best: what cannot be read or
// compared comes first, then the worst of the comparisons with base and pin.
func (c *Comparison) Verdict() Verdict {
	if c.Head.VersionErr != nil || (c.Base != nil && c.Base.VersionErr != nil) {
		return VersionUnreadable
	}
	if len(c.Unequal()) > 0 {
		return UnequalBundles
	}
	var list []Verdict
	if c.Base != nil {
		list = append(list, c.againstBase())
	}
	if c.HasPin {
		list = append(list, c.againstPin())
	}
	return Worst(list...)
}

func (c *Comparison) againstBase() Verdict {
	v := c.against(c.Base)
	if v == MissingBump && c.accepted() {
		return OK
	}
	return v
}

// sameOutput reports whether the head renders what base does.
func (c *Comparison) sameOutput(base *Side) bool {
	return base.Digests.Fingerprint == c.HeadAgainst(base).Digests.Fingerprint
}

func (c *Comparison) against(base *Side) Verdict {
	v := judge(base.Version, c.Head.Version, c.sameOutput(base))
	if v == NeedlessBump && c.HeadAgainst(base) != c.Head {
		return OK // what cannot be compared may need the bump
	}
	return v
}

// accepted reports whether the pin says, with a reason, that this very output
// was accepted without a new version.
func (c *Comparison) accepted() bool {
	if c.Pinned == nil || c.Pinned.Unbumped == "" || !c.sameOutput(c.Pinned.Side()) {
		return false
	}
	return c.Pinned.firstLines || !c.onlyFirstLinesDiffer()
}

func (c *Comparison) againstPin() Verdict {
	if c.Pinned == nil {
		return Unpinned
	}
	v := c.against(c.Pinned.Side())
	if v == OK && !c.sameOutput(c.Pinned.Side()) {
		return StalePin
	}
	return v
}

// judge is the table for two versions and whether the output is the same.
func judge(base, head Version, same bool) Verdict {
	switch order := head.compareTo(base); {
	case order < 0:
		return VersionLowered
	case order == 0 && !same:
		return MissingBump
	case order > 0 && same:
		return NeedlessBump
	}
	return OK
}

// Skipped returns how many versions were jumped over, 0 for none. Only a changed
// output counts: a needless bump is told as such.
func (c *Comparison) Skipped() int64 {
	var from Version
	switch {
	case c.Head.VersionErr != nil:
		return 0
	case c.Base != nil && c.Base.VersionErr == nil && !c.sameOutput(c.Base):
		from = c.Base.Version
	case c.Base == nil && c.Pinned != nil && !c.sameOutput(c.Pinned.Side()):
		from = c.Pinned.Side().Version
	default:
		return 0
	}
	if from.Semantic != "" || c.Head.Version.Semantic != "" {
		return 0
	}
	return max(0, c.Head.Version.Number-from.Number-1)
}

// Unequal names the documents that only some bundles of a case have.
func (c *Comparison) Unequal() []string {
	var out []string
	for _, side := range []*Side{c.Base, c.Head} {
		if side == nil {
			continue
		}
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

// Moved names the documents whose digests differ from the pin's.
func (c *Comparison) Moved() []Change {
	if c.Pinned == nil {
		return nil
	}
	return c.HeadAgainst(c.Pinned.Side()).ChangesSince(c.Pinned.Side())
}

// ChangesSince lists the changed paths, or only the changed documents if base is a pin.
func (s *Side) ChangesSince(base *Side) []Change {
	before, after := base.Digests.Documents, s.Digests.Documents
	if before == nil {
		return nil
	}
	var out []Change
	for _, name := range keysOf(before, after) {
		var changes []Change
		if documents := find(s.Outputs, name); base.Outputs != nil {
			changes = diffDocuments(name, find(base.Outputs, name), documents)
		} else {
			pinned, head := realign(before[name], after[name], documents)
			changes = moved(name, pinned, head)
		}
		if len(changes) == 0 {
			// Reordering documents without metadata changes the fingerprint, but no path.
			changes = moved(name, before[name], after[name])
		}
		out = append(out, changes...)
	}
	return out
}

// keysOf are the keys that any of the maps has, sorted.
func keysOf[V any](a, b map[string]V) []string {
	return lists.Set(slices.AppendSeq(slices.Collect(maps.Keys(a)), maps.Keys(b)))
}

func moved(name string, pinned, head map[string]string) []Change {
	var out []Change
	for _, label := range keysOf(pinned, head) {
		was, before := pinned[label]
		is, now := head[label]
		switch {
		case !before:
			out = append(out, Change{Case: name, Document: label, Kind: Added})
		case !now:
			out = append(out, Change{Case: name, Document: label, Kind: Removed})
		case was != is:
			out = append(out, Change{Case: name, Document: label, Kind: Changed})
		}
	}
	return out
}

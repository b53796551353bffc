package arrival

import (
	"slices"
	"strings"
	"time"

	"k8s.io/apimachinery/pkg/api/resource"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/poolspec"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/diff"
)

// unset is true for what typed clients omit. An empty text is not: an annotation can act by
// being there.
func unset(v model.Value) bool {
	if v.IsMap() || v.IsList() {
		return v.Blank()
	}
	return !v.Exists()
}

// holds reports whether a stored value has all that a manifest wants. Its maps may have more,
// which are defaults.
func holds(stored, want model.Value) bool { return diff.Equal(stored, want, storedRules{}) }

// storedRules compare a stored value, as the old one, with what a manifest wants.
type storedRules struct{}

func (storedRules) Split(p diff.Pair) ([]diff.Part, bool) {
	if p.New.IsMap() {
		return p.Fields(diff.Keys(p.New)), true
	}
	if p.New.IsList() && !unset(p.Old) && !unset(p.New) {
		return p.ItemsByIndex()
	}
	return nil, false
}

func (storedRules) Same(p diff.Pair) bool {
	if unset(p.Old) || unset(p.New) {
		return unset(p.Old) && unset(p.New)
	}
	return p.Old.IsScalar() && p.New.IsScalar() && sameScalar(p.Old, p.New)
}

// sameScalar allows for what a round trip through Go types and webhooks does to a spelling.
func sameScalar(a, b model.Value) bool {
	x, y := a.Text(), b.Text()
	if x == y || x == "v"+y && strings.Contains(y, ".") || y == "v"+x && strings.Contains(x, ".") {
		return true
	}
	if p, ok := poolspec.Bool(a); ok {
		q, ok := poolspec.Bool(b)
		return ok && p == q
	}
	if p, ok := a.Int(); ok {
		q, ok := b.Int()
		return ok && p == q
	}
	if p, err := time.ParseDuration(x); err == nil {
		q, err := time.ParseDuration(y)
		return err == nil && p == q
	}
	if p := a.Time(); !p.IsZero() {
		return p.Equal(b.Time())
	}
	// Without a unit, 1.30 and 1.3 are versions.
	if !strings.HasSuffix(x, "i") || !strings.HasSuffix(y, "i") {
		return false
	}
	p, errX := resource.ParseQuantity(x)
	q, errY := resource.ParseQuantity(y)
	return errX == nil && errY == nil && p.Cmp(q) == 0
}

// state says whose value a field has in the cluster.
type state int

const (
	pending state = iota
	arrived
	// neither is a value that no side of the change has.
	neither
	// maybeDefault is such a value in a removed field, if the object does not show who wrote it.
	maybeDefault
)

// in finds the state of the field in a live object.
func (f field) in(live *model.Object) state {
	stored := f.path.In(live.Value)
	isOld, isNew := holds(stored, f.old), holds(stored, f.new)
	switch {
	case isOld && isNew && !holds(f.new, f.old):
		return pending // the entries of a list lose fields, which are still there
	case isNew:
		return arrived
	case unset(stored) && f.new.IsScalar() && f.new.Text() == "" && f.path[0].Name == "spec":
		return arrived // a conversion drops an empty text
	case unset(f.new) && !f.owner(live).Owned():
		return arrived // what is there now is a default
	case isOld, f.oldHidden:
		return pending
	case unset(f.new):
		if !f.owner(live).Certain {
			return maybeDefault
		}
	case unset(f.old):
		// The value may be the default that the field had all along.
		if owner := f.owner(live); !owner.Certain || !owner.Owned() {
			return pending
		}
	case stored.IsList() && len(stored.Items()) > len(f.old.Items()) && hasEntries(stored, f.old) && !hasEntries(stored, f.new):
		return pending // a controller has added entries of its own
	}
	return neither
}

// hasEntries reports whether a stored list has every entry of another.
func hasEntries(stored, want model.Value) bool {
	for _, entry := range want.Items() {
		if !slices.ContainsFunc(stored.Items(), func(have model.Value) bool { return holds(have, entry) }) {
			return false
		}
	}
	return true
}

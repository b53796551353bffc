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

// isUnset is true for the values that typed clients omit. An empty string is set, because an annotation
// can have an effect just by existing.
func isUnset(v model.Value) bool {
	if v.IsMap() || v.IsList() {
		return v.Blank()
	}
	return !v.Exists()
}

// satisfies reports whether a stored value has everything that a manifest wants. Its maps may have more
// keys, which are defaults.
func satisfies(stored, want model.Value) bool { return diff.Equal(stored, want, storedRules{}) }

// storedRules compare a stored value (Old) with what a manifest wants (New).
type storedRules struct{}

func (storedRules) Split(p diff.Pair) ([]diff.Part, bool) {
	if p.New.IsMap() {
		return p.Fields(diff.Keys(p.New)), true
	}
	if p.New.IsList() && !isUnset(p.Old) && !isUnset(p.New) {
		return p.ItemsByIndex()
	}
	return nil, false
}

func (storedRules) Same(p diff.Pair) bool {
	if isUnset(p.Old) || isUnset(p.New) {
		return isUnset(p.Old) && isUnset(p.New)
	}
	return p.Old.IsScalar() && p.New.IsScalar() && sameScalar(p.Old, p.New)
}

// sameScalar compares two values, ignoring the changes of spelling that Go types and webhooks make,
// such as "1.30.1" to "v1.30.1", or "60s" to "1m0s".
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
	// Compare as quantities only with a binary unit: without one, 1.30 and 1.3 are different versions.
	if !strings.HasSuffix(x, "i") || !strings.HasSuffix(y, "i") {
		return false
	}
	p, errX := resource.ParseQuantity(x)
	q, errY := resource.ParseQuantity(y)
	return errX == nil && errY == nil && p.Cmp(q) == 0
}

// fieldState says which side of the change the live value of a field is from.
type fieldState int

const (
	hasOldValue fieldState = iota
	hasNewValue
	hasOtherValue
	// maybeDefault is a third value in a removed field, if the object does not record who wrote it.
	maybeDefault
)

// stateIn compares the field with its value in a live object.
func (f field) stateIn(live *model.Object) fieldState {
	stored := f.path.In(live.Value)
	isOld, isNew := satisfies(stored, f.old), satisfies(stored, f.new)
	switch {
	case isOld && isNew && !satisfies(f.new, f.old):
		return hasOldValue // the change removes fields from list entries, and they are still there
	case isNew:
		return hasNewValue
	case isUnset(stored) && f.new.IsScalar() && f.new.Text() == "" && f.path[0].Name == "spec":
		return hasNewValue // a conversion drops an empty string
	case isUnset(f.new) && !f.appliedOwnership(live).Owned():
		return hasNewValue // the field is removed, and its present value is a default
	case isOld, f.oldHidden:
		return hasOldValue
	}
	return f.stateOfThirdValue(stored, live)
}

// stateOfThirdValue handles a stored value that is in neither manifest. It need not come from another
// commit or a person, because the API server and controllers write fields too.
func (f field) stateOfThirdValue(stored model.Value, live *model.Object) fieldState {
	removesField, addsField := isUnset(f.new), isUnset(f.old)
	switch {
	case removesField:
		if !f.appliedOwnership(live).Certain {
			return maybeDefault
		}
	case addsField:
		// Unless an apply is known to have set it, this is the default that the field had all along.
		if owner := f.appliedOwnership(live); !owner.Certain || !owner.Owned() {
			return hasOldValue
		}
	case f.isOldListWithMoreEntries(stored):
		return hasOldValue // a controller has added entries of its own
	}
	return hasOtherValue
}

func (f field) isOldListWithMoreEntries(stored model.Value) bool {
	isLonger := stored.IsList() && len(stored.Items()) > len(f.old.Items())
	return isLonger && hasEntries(stored, f.old) && !hasEntries(stored, f.new)
}

func hasEntries(stored, want model.Value) bool {
	for _, entry := range want.Items() {
		if !slices.ContainsFunc(stored.Items(), func(have model.Value) bool { return satisfies(have, entry) }) {
			return false
		}
	}
	return true
}

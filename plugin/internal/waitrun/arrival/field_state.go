package arrival

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

// fieldState says what the cluster has in a field that a commit edits, say from image A to image B.
type fieldState int

const (
	hasOldValue   fieldState = iota // A: the commit is not applied yet
	hasNewValue                     // B
	hasThirdValue                   // C, from another commit or a manual edit
	// maybeDefault is for a field that the commit removes, and that now has C. That may be the API server's
	// default, but the object does not record who wrote it.
	maybeDefault
)

// stateIn compares the old and the new value of the field with that in a live object.
func (f field) stateIn(live *model.Object) fieldState {
	stored := f.path.In(live.Value)
	// satisfies accepts extra keys, so a stored value can satisfy both.
	isOld, isNew := satisfies(stored, f.old), satisfies(stored, f.new)
	setsEmptyString := f.new.IsScalar() && f.new.Text() == "" && f.path[0].Name == "spec"
	switch {
	case isOld && isNew && !satisfies(f.new, f.old):
		return hasOldValue // the change removes keys from list entries, and they are still there
	case isNew:
		return hasNewValue
	case setsEmptyString && isUnset(stored):
		return hasNewValue // a conversion between API versions drops an empty string
	case isUnset(f.new) && !f.appliedOwnership(live).Owned():
		return hasNewValue // the field is removed, and no apply owns its value, so that is a default
	case isOld, f.oldUnreadable:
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
		if !f.appliedOwnership(live).Certain() {
			return maybeDefault
		}
	case addsField:
		// Unless an apply is known to have set it, this is the default that the field had all along.
		if owner := f.appliedOwnership(live); !owner.CertainlyOwned() {
			return hasOldValue
		}
	case f.isOldListWithMoreEntries(stored):
		return hasOldValue // a controller has added entries of its own
	}
	return hasThirdValue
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

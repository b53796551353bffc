package arrival

import (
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
func satisfies(stored, want model.Value) bool { return diff.Equal(stored, want, liveValueRules{}) }

// liveValueRules compare a stored value (Old) with what a manifest wants (New).
type liveValueRules struct{}

func (liveValueRules) Split(p diff.Pair) ([]diff.Part, bool) {
	if p.New.IsMap() {
		return p.Fields(model.Keys(p.New)), true
	}
	if p.New.IsList() && !isUnset(p.Old) && !isUnset(p.New) {
		return p.ItemsByIndex()
	}
	return nil, false
}

func (liveValueRules) Same(p diff.Pair) bool {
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

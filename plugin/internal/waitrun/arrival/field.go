package arrival

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/diff"
)

// field is a scalar that a commit sets, edits or removes, or a changed list whose entries cannot be paired.
type field struct {
	path     diff.Path
	old, new model.Value
	// oldUnreadable is true if the old value is a placeholder for one that cannot be read.
	oldUnreadable bool
}

// fieldsBelow lists the fields below a path that differ between two manifests.
func fieldsBelow(at diff.Path, old, changed *model.Object) []field {
	var out []field
	root := diff.Pair{Path: at, Old: at.In(old.Value), New: at.In(changed.Value)}
	for p := range diff.Differences(root, manifestDiffRules{}) {
		out = append(out, field{path: p.Path, old: p.Old, new: p.New})
	}
	return out
}

// manifestDiffRules compare two manifests. Each difference is later looked up in the live object, where
// webhooks may have added list entries. So entries are paired by a key such as name where possible.
type manifestDiffRules struct{}

// listKeys are the fields that name the entries of lists in Cluster API, its providers and HyperShift.
var listKeys = []string{"name", "class", "key", "path"}

func (manifestDiffRules) Split(p diff.Pair) ([]diff.Part, bool) {
	if bothAre(model.Value.IsMap, p) {
		return p.AllFields(), true
	}
	if !bothAre(model.Value.IsList, p) {
		return nil, false
	}

	for _, key := range listKeys {
		if parts, ok := p.ItemsByKey(key); ok {
			return parts, true
		}
	}
	if slices.ContainsFunc(p.New.Items(), model.Value.IsScalar) {
		return nil, false
	}
	return p.ItemsByIndex()
}

func (manifestDiffRules) Same(p diff.Pair) bool {
	return satisfies(p.Old, p.New) && satisfies(p.New, p.Old)
}

// bothAre reports whether both values pass a test. One of them may be absent.
func bothAre(is func(model.Value) bool, p diff.Pair) bool {
	if !p.Old.Exists() {
		return is(p.New)
	}
	if !p.New.Exists() {
		return is(p.Old)
	}
	return is(p.Old) && is(p.New)
}

func (f field) name() string { return f.path[len(f.path)-1].Name }

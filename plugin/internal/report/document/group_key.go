package document

import (
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/display"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

// GroupKey is equal for findings, or "not evaluated" notes, that differ only in their object and position, so
// that a report can print them once. "c1 has 3 machines" and "c2 has 3 machines" both have the text "NAME has 3
// machines". Entries with the zero key are never grouped.
type GroupKey struct {
	id, text, path, fix, suppressed string
	severity                        model.Severity
	hasFix                          bool
}

// GroupByKey groups the elements with equal non-zero keys, in order of first appearance.
func GroupByKey[T any](list []T, keyOf func(T) GroupKey) [][]T {
	var out [][]T
	index := map[GroupKey]int{}
	for _, x := range list {
		k := keyOf(x)
		if i, seen := index[k]; seen && k != (GroupKey{}) {
			out[i] = append(out[i], x)
			continue
		}
		index[k] = len(out)
		out = append(out, []T{x})
	}
	return out
}

// FindingKey returns the finding's texts, with placeholders for the names of its object.
func FindingKey(f *model.Finding) GroupKey {
	if f.Object == nil {
		return GroupKey{}
	}
	at := place{Object: f.Object, Subject: f.Subject}
	key := GroupKey{id: f.Rule, severity: f.Severity, text: at.withPlaceholders(f.Message), path: strings.Join(f.Path, "\n"), hasFix: f.Fix != nil}
	if key.hasFix {
		key.fix = at.withPlaceholders(f.Fix.Description)
	}
	if f.Suppressed != nil {
		key.suppressed = SuppressedText(f.Suppressed)
	}
	return key
}

func noteKey(n model.NotEvaluated) GroupKey {
	if n.Object == nil {
		return GroupKey{}
	}
	at := place{Object: n.Object}
	return GroupKey{id: n.ID, text: at.withPlaceholders(n.Because), fix: at.withPlaceholders(n.How)}
}

// UnlessWide returns keyOf, or for a wide style a function that groups nothing.
func UnlessWide[T any](style display.Style, keyOf func(T) GroupKey) func(T) GroupKey {
	if style.Wide {
		return func(T) GroupKey { return GroupKey{} }
	}
	return keyOf
}

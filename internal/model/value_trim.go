package model

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/tree"
)

// Replacement says that the scalar Value is to be replaced by the string By.
type Replacement struct {
	Value
	By string
}

// Trim returns a copy of the root object without the map entries in drop, and with the replacements
// applied. Objects that are trimmed with the same non-nil Shapes share memory if their layout is equal.
func (v Value) Trim(drop []Value, replace []Replacement, shared *tree.Shapes) Value {
	if len(drop)+len(replace) == 0 {
		return v
	}
	places, texts := TrimArguments(drop, replace)
	return ValueOf(v.tree.Trim(places, texts, shared))
}

// Trimmed reports whether the parser has already dropped and replaced what Trim would.
func (v Value) Trimmed() bool { return v.tree != nil && v.tree.Trimmed() }

// TrimArguments converts the arguments of Value.Trim to the sorted node indexes that package tree
// takes.
func TrimArguments(drop []Value, replace []Replacement) (nodes []int, texts []tree.Replacement) {
	for _, d := range drop {
		nodes = append(nodes, int(d.node))
	}
	for _, r := range replace {
		texts = append(texts, tree.Replacement{Place: int(r.node), Text: r.By})
	}
	slices.Sort(nodes)
	slices.SortFunc(texts, func(a, b tree.Replacement) int { return a.Place - b.Place })
	return nodes, texts
}

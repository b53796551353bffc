package model

import (
	"strings"
	"unicode/utf8"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/tree"
)

// Width is how many characters a scalar takes in its file, quotes included. It
// is known only for scalars on one line without escapes or tags.
func (v Value) Width() (int, bool) {
	if !v.IsScalar() || strings.ContainsAny(v.Written(), "\n\\'\"") || v.hasAnyStyle(tree.Tagged|tree.Anchored|tree.Literal|tree.Folded) {
		return 0, false
	}
	n := utf8.RuneCountInString(v.Written())
	if v.hasAnyStyle(tree.Quoted) {
		return n + 2, true
	}
	return n, n > 0
}

func (v Value) hasAnyStyle(styles tree.Style) bool { return v.tree.Style(int(v.node))&styles != 0 }

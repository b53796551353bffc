package model

import (
	"strings"
	"unicode/utf8"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/tree"
)

// Width is how many characters a scalar takes in its file, quotes included. It
// is known only for scalars on one line without escapes or tags.
func (v Value) Width() (int, bool) {
	if !v.IsScalar() || strings.ContainsAny(v.Written(), "\n\\'\"") || v.style(tree.Tagged|tree.Anchored|tree.Literal|tree.Folded) {
		return 0, false
	}
	n := utf8.RuneCountInString(v.Written())
	if v.style(tree.Quoted) {
		return n + 2, true
	}
	return n, n > 0
}

// style reports whether the value is written in one of some styles.
func (v Value) style(styles tree.Style) bool { return v.tree.Style(int(v.at))&styles != 0 }

package source

import (
	"slices"
	"strconv"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/tree"
)

// takeLast corrects the identity of an object whose apiVersion or kind stands
// twice: kubectl takes the last one.
func takeLast(o *model.Object) {
	if len(o.Repeats()) == 0 {
		return
	}
	for key, v := range o.Fields() {
		switch key {
		case "apiVersion":
			o.APIVersion = v.Text()
		case "kind":
			o.Kind = v.Text()
		}
	}
}

// ambiguous reports whether an object could be of another kind.
func ambiguous(o *model.Object) bool {
	return slices.ContainsFunc(o.Repeats(), func(r tree.Repeat) bool { return r.Key == "apiVersion" || r.Key == "kind" })
}

// errTwice is the error about a key of a list. Its objects cannot tell about it,
// since which of them are meant is not known.
func errTwice(r tree.Repeat, origin model.Origin) error {
	first, second := r.First, r.Second
	if second.Line < first.Line {
		first, second = second, first
	}
	return &Error{
		Position: origin.At(second.Line, second.Column),
		Problem:  "a key of a list appears twice, first in line " + strconv.Itoa(first.Line) + ": parsers disagree on which value applies",
	}
}

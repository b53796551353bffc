package source

import (
	"slices"
	"strconv"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/tree"
)

// useLastTypeMeta takes the last apiVersion and kind of an object that repeats these keys, as kubectl
// does.
func useLastTypeMeta(o *model.Object) {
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

func hasAmbiguousKind(o *model.Object) bool {
	return slices.ContainsFunc(o.Repeats(), func(r tree.Repeat) bool { return r.Key == "apiVersion" || r.Key == "kind" })
}

// repeatedListKeyError returns the error for a List with a repeated key. It cannot be a finding about
// the items, since it is unknown which items are meant.
func repeatedListKeyError(r tree.Repeat, origin model.Origin) error {
	first, second := r.First, r.Second
	if second.Line < first.Line {
		first, second = second, first
	}
	return &Error{
		Position: origin.At(second.Line, second.Column),
		Problem:  "a key of a list appears twice, first in line " + strconv.Itoa(first.Line) + ": parsers disagree on which value applies",
	}
}

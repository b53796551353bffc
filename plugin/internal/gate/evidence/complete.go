package evidence

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/checks"
)

// Required reports whether a note fails --require-complete. One with an unknown id does.
func Required(n checks.NotEvaluated) bool {
	kind, _ := Named(n.ID)
	return !kind.Optional
}

// Incomplete reports whether any of the notes fails --require-complete.
func Incomplete(notes []checks.NotEvaluated) bool { return slices.ContainsFunc(notes, Required) }

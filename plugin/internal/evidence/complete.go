package evidence

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

// Required reports whether a "not evaluated" note fails --require-complete. One with an unknown ID does.
func Required(n model.NotEvaluated) bool {
	kind, _ := Named(n.ID)
	return !kind.Optional
}

// Incomplete reports whether any of the notes fails --require-complete.
func Incomplete(notes []model.NotEvaluated) bool { return slices.ContainsFunc(notes, Required) }

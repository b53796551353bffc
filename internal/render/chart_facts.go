package render

import "github.com/rollout-pin/kubectl-rollout-pin/internal/partial"

// answers are the results of the calls of `lookup` that a unit is known to make.
type answers map[partial.Call]partial.Answer

// chartFacts is what rendering charts finds besides objects and gaps.
type chartFacts struct {
	// asked are the calls of `lookup`.
	asked []partial.Call
	// unbounded is true if other values may give something machine-related.
	unbounded bool
}

package render

import "github.com/rollout-pin/kubectl-rollout-pin/internal/render/partial"

// answers are the results of the calls of `lookup` that a unit makes.
type answers struct {
	found map[partial.Call]partial.Answer
	// planned is the digest of the unit without them.
	planned string
}

// chartFacts is what rendering charts finds besides objects and gaps.
type chartFacts struct {
	// asked are the calls of `lookup`, and answered is the digest of their results.
	asked    []partial.Call
	answered string
	// unbounded is true if other values may give something machine-related.
	unbounded bool
}

package rendercheck

import "github.com/rollout-pin/kubectl-rollout-pin/internal/model"

// Evidence is the ID of the not-evaluated notes about what could not be compared.
const Evidence = "render-check"

// Result is the result of checking that rendered output changes only with its render version.
type Result struct {
	model.Result
	// Subjects counts the RenderPins and the objects with a render version on either side, changed or not.
	Subjects int
}

// Add merges another result.
func (r *Result) Add(more Result) {
	r.Merge(more.Result)
	r.Subjects += more.Subjects
}

// NotCompared returns a not-evaluated note that a change without a new version may go unnoticed.
func NotCompared(object *model.ObjectRef, because, how string) model.Result {
	return model.Result{NotEvaluated: []model.NotEvaluated{{ID: Evidence, Rules: []string{"render/missing-bump"}, Object: object, Because: because, How: how}}}
}

package health

import (
	"cmp"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/health/internal/cause"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/health/internal/steps"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/health/internal/text"
)

// Obstacle is the blocker that a table or a watching command names while the pool is still within its time limits,
// such as a budget that refuses an eviction.
type Obstacle struct {
	// Object is "Kind/name" of what is held up, which is usually a Machine.
	Object string
	// Sentence describes the blocker in full, and Brief in a few words.
	Sentence, Brief string
}

func findObstacle(analysis cause.Analysis, diagnosis cause.Diagnosis) *Obstacle {
	blocker := cause.DiagnoseBlocker(analysis, diagnosis)
	if blocker.Blamed == nil {
		return nil
	}
	summary := text.SummarizeCause(analysis.Tree, blocker)
	if blocker.Blamed.SpecialCase == steps.InPlaceFailure { // Only the upgrader's own words give the reason.
		summary.Brief = summary.Sentence
		summary.Sentence += ": " + blocker.Chain[0].Message
	}
	held := blocker.Blamed.Object
	return &Obstacle{Object: held.Kind + "/" + held.Name, Sentence: summary.Sentence, Brief: cmp.Or(summary.Brief, summary.Sentence)}
}

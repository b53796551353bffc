package health

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/health/internal/cause"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/health/internal/chain"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/health/internal/text"
)

// Wait is the oldest unmet step of a pool that has time left. It is zero without one.
type Wait struct {
	Sentence string
	// Report is the deepest one.
	Report Link
	// Fix is empty unless the report names a known cause.
	Fix string
}

func newWait(found cause.Input, awaited cause.Diagnosis) Wait {
	if awaited.Unmet == nil {
		return Wait{}
	}

	// A controller's words beat our remark that an object is silent.
	deepest := max(0, slices.IndexFunc(awaited.Chain, func(l chain.Link) bool { return l.Weight > chain.Silent }))
	return Wait{
		Sentence: text.GistOf(found.Tree, awaited).Sentence,
		Report:   newLink(awaited.Chain[deepest]),
		Fix:      text.AdviceWhileWaiting(found, awaited),
	}
}

// WaitOf is zero for a pool that fails, or has nothing open.
func WaitOf(a Assessment) Wait { return a.wait }

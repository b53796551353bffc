package health

import (
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/health/internal/cause"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/health/internal/chain"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/health/internal/steps"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/health/internal/text"
)

// Wait is the oldest unmet step of a pool that is still within its time limit, or zero.
type Wait struct {
	// Sentence says in plain words what the pool waits for.
	Sentence string
	// Report is the deepest link of the step's cause chain. It is zero if that adds nothing.
	Report Link
	// Fix is empty unless the report names a known cause.
	Fix string
}

func newWait(analysis cause.Analysis, oldestWait cause.Diagnosis) Wait {
	if oldestWait.Blamed == nil {
		return Wait{}
	}

	// These waits are part of every rollout, and what their objects report would read like a fault.
	isPlanned := oldestWait.Blamed.SpecialCase == steps.InPlaceReboot || oldestWait.Blamed.IsNewMachine()
	if isPlanned && oldestWait.ExternalCause == nil {
		return Wait{Sentence: text.SummarizeCause(analysis.Tree, oldestWait).Sentence}
	}

	// Prefer a controller's message to this plugin's remark that an object reports nothing.
	deepest := max(0, slices.IndexFunc(oldestWait.Chain, func(l chain.Link) bool { return l.Significance > chain.ReportsNothing }))
	return Wait{
		Sentence: text.SummarizeCause(analysis.Tree, oldestWait).Sentence,
		Report:   newLink(oldestWait.Chain[deepest]),
		Fix:      text.AdviceWhileWaiting(analysis, oldestWait),
	}
}

// awaitMachineWithOldError names the Machine, if any, that a Progressing pool waits for although its spec has been
// corrected. The wait has no fix, because the user has just applied that, and no rollout is promised.
func (r *Report) awaitMachineWithOldError(analysis cause.Analysis, diagnosis cause.Diagnosis) {
	m := cause.MachineWithOldError(analysis, diagnosis)
	if m == nil {
		return
	}

	a := &r.Assessment
	a.Wait = newWait(analysis, cause.DiagnoseMachine(analysis, m))
	a.Wait.Fix = ""
	if len(a.Advice) == 0 {
		a.Next = []string{text.AdviceAfterCorrection(analysis, m)}
	}
}

func providerFails(analysis cause.Analysis, oldestWait cause.Diagnosis) bool {
	if text.HasSpecialCase(analysis, steps.AwaitsControlPlaneUpgrade) {
		return false
	}
	isErrorOfProvider := func(l chain.Link) bool {
		return l.Significance == chain.ReportsError && strings.HasPrefix(l.Object.Group(), "infrastructure.")
	}
	return analysis.Input.ShowsProviderError() || slices.ContainsFunc(oldestWait.Chain, isErrorOfProvider)
}

// ProviderWarningSentence introduces the Event that ProviderWarning returns.
const ProviderWarningSentence = "the provider has recorded a Warning Event since the pool last changed"

// ProviderWarning returns the Warning Event that is the only sign of a refused update, if there is one.
func (a Assessment) ProviderWarning() (_ Link, found bool) { return a.Wait.Report, a.waitQuotesEvent }

package coverage

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

func TestOnlyACheckThatReportsIsComplete(t *testing.T) {
	none := model.NotEvaluated{ID: "input", Because: "no subject"}
	refused := model.NotEvaluated{ID: "workload-cluster", Because: "refused"}
	unreadable := model.NotEvaluated{ID: "render-check", Because: "unreadable"}

	record := Record{
		{Check: Rollouts, IfNoSubject: none, Result: Result{Examined: 2}},
		{Check: PoolStates, IfNoSubject: none, Result: Result{NotNeeded: true}},
	}
	assert.Empty(t, record.Caveat())

	record = append(record,
		Entry{Check: Modules, IfNoSubject: none},
		Entry{Check: Drains, IfNoSubject: none, Result: Missed(refused)},
		Entry{Check: RenderVersions, IfNoSubject: none, Result: Result{Examined: 1, Gaps: NewGaps(Subject, unreadable)}},
	)

	assert.Equal(t, []model.NotEvaluated{none, refused, unreadable}, record.Notes())
	assert.Equal(t, "pool modules and drains were not evaluated; some rendered output was not compared", record.Caveat())

	unseenEdit := Result{Examined: 1, Gaps: NewGaps(Subject, model.NotEvaluated{ID: "chart-edit"})}
	assert.Contains(t, Record{{Check: RenderVersions, Result: unseenEdit}}.Caveat(), "no effect with the checked values")
}

func TestPrecedenceOfStatuses(t *testing.T) {
	warning := []*model.Finding{{Severity: model.Warning}}
	missing := []model.NotEvaluated{{ID: "input"}}
	strict := Policy{FailOn: "warning", RequireComplete: true}

	assert.Equal(t, Broken, strict.Decide(warning, []model.NotEvaluated{{ID: model.InternalError}}).Status)
	assert.Equal(t, Failed, strict.Decide(warning, missing).Status)
	assert.Equal(t, Incomplete, strict.Decide(nil, missing).Status)
	assert.Equal(t, Passed, strict.Decide(nil, []model.NotEvaluated{{ID: "capacity"}}).Status)
	assert.Equal(t, Passed, Policy{FailOn: "error"}.Decide(warning, missing).Status)
}

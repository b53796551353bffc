package pools

import (
	"sync"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/health"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

// Health is the assessment that Cluster API pools share with NodePools. Explain fills it.
func (p *Pool) Health() *health.Report {
	if p.health == nil {
		return health.Unassessed()
	}
	return p.health
}

// healthOfAwaitedPool returns the cached health of a pool that other pools wait for. If md-1 waits for
// the upgrade of md-0, its health depends on whether md-0 is stuck. md-0's own waits are not followed.
// It builds its own Pool for md-0, because the Explain of that pool may run concurrently, or never.
func (index *indexedInput) healthOfAwaitedPool(o *model.Object) *health.Report {
	report, _ := index.healthReports.LoadOrStore(o, sync.OnceValue(func() *health.Report {
		p := index.newPool(o)
		p.initExplanation()
		p.compareMachines()
		r := health.Assess(p.healthInput(), p.rolloutPlan())
		// Record the earliest time at which the report can change, for a watch.
		p.timer.Expect(r.Assessment.Due)
		r.Assessment.Due = p.timer.Due()
		return r
	}))
	return report.(func() *health.Report)()
}

// healthRules are the rules that pools share with NodePools.
func healthRules() []model.Rule[*Pool] {
	var out []model.Rule[*Pool]
	for _, rule := range health.Rules() {
		out = append(out, model.Rule[*Pool]{Meta: rule.Meta, Check: func(p *Pool, sink *model.Sink) { rule.Check(p.health, sink) }})
	}
	return out
}

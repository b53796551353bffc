package explainrun

import (
	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool/secretstate"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/health"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/health/pool"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/advisory"
)

// poolRecord is an explained NodePool or Cluster API pool, in the common form that filters and watches use.
type poolRecord struct {
	Observed
	// result is the pool's findings, in which suppressed ones get marked.
	result *model.Result
	// rollsWithoutUpgrade says whether machines are being or will be replaced, ignoring --upgrade.
	rollsWithoutUpgrade nodepool.Answer
	// possibleStates are the states that are consistent with the input.
	possibleStates []string
	report         *health.Report
	// nodePool is nil for a pool of Cluster API.
	nodePool *nodepool.Pool
}

// records are the explained pools, in the order of reports.
func (e explanation) records() []poolRecord {
	out := make([]poolRecord, 0, len(e.nodePools)+len(e.clusterAPIPools))
	for _, p := range e.nodePools {
		out = append(out, poolRecord{
			Observed:            Observed{Status: NodePoolStatus(p), Object: p.Object},
			report:              p.Health(),
			nodePool:            p,
			result:              &p.Result,
			rollsWithoutUpgrade: p.Rolls(),
			possibleStates:      stateNames(p.Candidates),
		})
	}
	for _, p := range e.clusterAPIPools {
		out = append(out, poolRecord{
			Observed:            Observed{Status: clusterPoolStatus(p), Object: p.Object},
			report:              p.Health(),
			result:              &p.Result,
			rollsWithoutUpgrade: p.Rolls(),
			possibleStates:      stateNames(p.Candidates),
		})
	}
	return out
}

func stateNames[State ~string](states []State) []string {
	return lists.Map(states, func(s State) string { return string(s) })
}

// rolls says whether machines are being or will be replaced. A planned --upgrade can add a rollout or a
// doubt, but cannot take a rollout away.
func (r poolRecord) rolls() nodepool.Answer {
	byUpgrade := advisory.AnswerFromFindings(r.result.Findings)
	if r.rollsWithoutUpgrade == nodepool.Yes || byUpgrade == rollout.No {
		return r.rollsWithoutUpgrade
	}
	return nodepool.Answer(byUpgrade)
}

func (r poolRecord) liveDetails() *pool.Live {
	if r.nodePool == nil {
		return pool.NewLive(r.report, "")
	}
	return pool.NewLive(r.report, secretstate.Of(r.nodePool).Brief())
}

func (r poolRecord) hasIssues() bool {
	errors, warnings, _ := model.CountBySeverity(r.result.Findings)
	return errors+warnings > 0
}

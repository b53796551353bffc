package explain

import (
	"strings"
	"sync"

	"github.com/rollout-pin/kubectl-rollout-pin/checks"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/pools"
)

// Rows are what a table shows of some pools. They keep nothing else of them.
type Rows []*Line

// RowMaker sets rows, several at the same time.
type RowMaker struct {
	Rows
	// Reasons tells to keep why something is not evaluated.
	Reasons bool
	// lists of missing evidence, which most pools of a fleet have in common.
	lists sync.Map
}

// NodePool sets a row.
func (m *RowMaker) NodePool(i int, p *nodepool.Pool) { m.Rows[i] = m.alone(poolLine(p)) }

// ClusterPool sets a row to a pool of Cluster API.
func (m *RowMaker) ClusterPool(i int, p *pools.Pool) { m.Rows[i] = m.alone(clusterPoolLine(p)) }

func (m *RowMaker) alone(l *Line) *Line {
	l.pool, l.own, l.story, l.values = nil, nil, nil, nil
	if !m.Reasons {
		l.missing = m.counted(l.missing)
	}
	return l
}

// counted is missing evidence as far as it is only counted.
func (m *RowMaker) counted(list []checks.NotEvaluated) []checks.NotEvaluated {
	var key strings.Builder
	for _, n := range list {
		key.WriteString(n.ID)
		for _, rule := range n.Rules {
			key.WriteByte(' ')
			key.WriteString(rule)
		}
		key.WriteByte('\n')
	}
	same, seen := m.lists.Load(key.String())
	if !seen {
		same, _ = m.lists.LoadOrStore(key.String(), lists.Map(list, func(n checks.NotEvaluated) checks.NotEvaluated {
			return checks.NotEvaluated{ID: n.ID, Rules: n.Rules}
		}))
	}
	return same.([]checks.NotEvaluated)
}

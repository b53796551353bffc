package explain

import (
	"strings"
	"sync"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/pools"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// Rows are pools reduced to what a table shows, to save memory.
type Rows []*Line

// RowMaker keeps the memory of a large fleet small if only a table is printed. The caller allocates Rows,
// and hands over each pool as soon as it is explained, so that its details can be freed. Different rows can
// be set concurrently.
type RowMaker struct {
	Rows
	// Reasons keeps the texts of the "not evaluated" notes. Otherwise they can only be counted.
	Reasons bool
	// sharedNotes caches lists of notes without texts, which most pools have in common.
	sharedNotes sync.Map
}

// NodePool sets row i to a NodePool.
func (m *RowMaker) NodePool(i int, p *nodepool.Pool) {
	m.Rows[i] = m.rowWithoutDetails(nodePoolLine(p))
}

// ClusterPool sets row i to a Cluster API pool.
func (m *RowMaker) ClusterPool(i int, p *pools.Pool) {
	m.Rows[i] = m.rowWithoutDetails(clusterPoolLine(p))
}

func (m *RowMaker) rowWithoutDetails(l *Line) *Line {
	l.nodePool, l.clusterPool = nil, nil
	if !m.Reasons {
		l.notEvaluated = m.withoutTexts(l.notEvaluated)
	}
	return l
}

// withoutTexts reduces notes to their ids and rules. Equal lists share their memory.
func (m *RowMaker) withoutTexts(list []model.NotEvaluated) []model.NotEvaluated {
	var key strings.Builder
	for _, n := range list {
		key.WriteString(n.ID)
		for _, rule := range n.Rules {
			key.WriteByte(' ')
			key.WriteString(rule)
		}
		key.WriteByte('\n')
	}
	same, seen := m.sharedNotes.Load(key.String())
	if !seen {
		same, _ = m.sharedNotes.LoadOrStore(key.String(), lists.Map(list, func(n model.NotEvaluated) model.NotEvaluated {
			return model.NotEvaluated{ID: n.ID, Rules: n.Rules}
		}))
	}
	return same.([]model.NotEvaluated)
}

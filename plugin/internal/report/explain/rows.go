package explain

import (
	"strings"
	"sync"
	"time"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/pools"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/health"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/pool"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// Rows are pools reduced to what a table shows, to save memory.
type Rows []*Row

// Row is the public form of a Line (a pool in the table of `explain`). Its exported fields are copies
// for programs that use this package; the report itself is printed from the line.
type Row struct {
	Kind, Namespace, Name, Cluster string
	State                          nodepool.State
	Payload, Rollout, Release      string
	Overview                       overview

	line *Line
}

// overview and causeLink are the parts of pool.Status and pool.Cause that Row exposes as public API.
type overview struct {
	Kind, Namespace, Name, Context, Cluster string
	Health                                  health.Health
	Since                                   time.Time
	State                                   string
	Cause                                   *causeLink
	Chain, Also                             []causeLink
	Desired, UpToDate, Available            *int
	WaitingFor                              string
	Advice, Notes                           []string
}

type causeLink struct{ Object, Condition, Reason, Message string }

// RowOf makes the row of a line.
func RowOf(l *Line) *Row {
	link := func(c pool.Cause) causeLink { return causeLink{c.Object, c.Condition, c.Reason, c.Message} }
	r := &Row{
		Kind: l.Kind, Namespace: l.Namespace, Name: l.Name, Cluster: l.Cluster, State: nodepool.State(l.State),
		Payload: l.Payload, Rollout: l.Rollout, Release: l.Release, line: l,
		Overview: overview{
			Kind: l.Kind, Namespace: l.Namespace, Name: l.Name, Context: l.Context, Cluster: l.Cluster,
			Health: l.Health, Since: l.Since, State: l.State,
			Chain: lists.Map(l.Chain, link), Also: lists.Map(l.Also, link),
			Desired: l.Desired, UpToDate: l.UpToDate, Available: l.Available,
			WaitingFor: l.WaitingFor, Advice: l.Advice, Notes: l.Notes,
		},
	}
	if l.Cause != nil {
		r.Overview.Cause = new(link(*l.Cause))
	}
	return r
}

// RowLines returns the lines behind the Rows of a report.
func RowLines(d *Explain) []*Line {
	return lists.Map(d.Rows, func(r *Row) *Line { return r.line })
}

// MarshalJSON writes the row as a shard's report stores it.
func (r *Row) MarshalJSON() ([]byte, error) { return r.line.MarshalJSON() }

// UnmarshalJSON reads what MarshalJSON writes.
func (r *Row) UnmarshalJSON(data []byte) error {
	l := new(Line)
	if err := l.UnmarshalJSON(data); err != nil {
		return err
	}
	*r = *RowOf(l)
	return nil
}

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

func (m *RowMaker) rowWithoutDetails(l *Line) *Row {
	l.nodePool, l.clusterPool = nil, nil
	if !m.Reasons {
		l.notEvaluated = m.withoutTexts(l.notEvaluated)
	}
	return RowOf(l)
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

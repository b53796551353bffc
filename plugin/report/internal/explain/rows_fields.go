package explain

import (
	"time"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/health"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/pool"
)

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

type causeLink pool.Cause

// withStatus sets the record of a line, and the fields that repeat it.
func (l *Line) withStatus(s pool.Status) *Line {
	link := func(c pool.Cause) causeLink { return causeLink(c) }
	l.Status = s
	l.Kind, l.Namespace, l.Name, l.Cluster, l.State = s.Kind, s.Namespace, s.Name, s.Cluster, nodepool.State(s.State)
	l.Overview = overview{
		Kind: s.Kind, Namespace: s.Namespace, Name: s.Name, Context: s.Context, Cluster: s.Cluster,
		Health: s.Health, Since: s.Since, State: s.State,
		Cause: (*causeLink)(s.Cause), Chain: lists.Map(s.Chain, link), Also: lists.Map(s.Also, link),
		Desired: s.Desired, UpToDate: s.UpToDate, Available: s.Available,
		WaitingFor: s.WaitingFor, Advice: s.Advice, Notes: s.Notes,
	}
	return l
}

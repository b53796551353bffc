package report

import (
	"cmp"
	"strings"
	"time"

	"github.com/rollout-pin/kubectl-rollout-pin/checks"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/health"
)

// overview is the answer about a pool of any kind, as JSON has it.
type overview struct {
	Kind      string        `json:"kind"`
	Namespace string        `json:"namespace"`
	Name      string        `json:"name"`
	Context   string        `json:"context,omitempty"`
	Cluster   string        `json:"cluster"`
	Health    health.Health `json:"health"`
	Since     time.Time     `json:"since,omitzero"`
	State     string        `json:"state"`
	Cause     *causeLink    `json:"cause,omitempty"`
	// Chain leads from the cause back to the pool.
	Chain      []causeLink `json:"chain,omitempty"`
	Also       []causeLink `json:"also,omitempty"`
	Desired    *int        `json:"desired,omitempty"`
	UpToDate   *int        `json:"upToDate,omitempty"`
	Available  *int        `json:"available,omitempty"`
	WaitingFor string      `json:"waitingFor,omitempty"`
	Advice     []string    `json:"advice,omitempty"`
	Notes      []string    `json:"notes,omitempty"`
}

// causeLink is what one object reports.
type causeLink struct {
	// Object is "Kind/name".
	Object    string `json:"object"`
	Condition string `json:"condition,omitempty"`
	Reason    string `json:"reason"`
	Message   string `json:"message"`
}

func newCauseLink(l health.Link) causeLink {
	return causeLink{Object: l.Subject(), Condition: l.Type, Reason: l.Reason, Message: cmp.Or(l.Message, l.Text())}
}

func newOverview(o *checks.Object, cluster, state string, a health.Assessment) overview {
	out := overview{
		Kind: o.Kind, Namespace: o.Namespace, Name: o.Name, Context: o.Origin.Context, Cluster: cluster,
		Health: cmp.Or(a.Health, health.Unknown), Since: a.Since, State: state, Also: lists.Map(a.Also, newCauseLink),
		Desired: a.Counts.Desired, UpToDate: a.Counts.UpToDate, Available: a.Counts.Available,
		WaitingFor: a.WaitingFor, Advice: a.Advice, Notes: a.Notes,
	}
	if cause, ok := a.Cause(); ok {
		out.Cause, out.Chain = new(newCauseLink(cause)), lists.Map(a.Chain[1:], newCauseLink)
	}
	return out
}

// assessments point at the answers of the pools, which no exported field leads to.
func (d *Explain) assessments() []*health.Assessment {
	var out []*health.Assessment
	for _, p := range d.Pools {
		out = append(out, &p.Health().Assessment)
	}
	for _, p := range d.ClusterPools {
		out = append(out, &p.Health().Assessment)
	}
	return out
}

// briefCause is the cause for a table: the kind of the object, the reason and the message.
func (o overview) briefCause() string {
	c := o.Cause
	switch {
	case c == nil && o.WaitingFor != "":
		return "waiting for " + o.WaitingFor
	case c == nil:
		return "-"
	}
	kind, _, _ := strings.Cut(c.Object, "/")
	if c.Object == o.Kind+"/"+o.Name || kind == "Machine" {
		kind = ""
	}
	switch {
	case c.Condition == "":
		return joined(": ", kind, c.Message)
	case strings.HasPrefix(c.Message, c.Condition+" is "): // the condition has no message
		return joined(": ", kind, cmp.Or(c.Reason, c.Message))
	case strings.Contains(c.Message, c.Reason):
		return joined(": ", kind, c.Message)
	}
	return joined(": ", kind, c.Reason, c.Message)
}

// unassessed stands for the overview in the report of a shard that an older release wrote.
func (l *line) unassessed() overview {
	return overview{
		Kind: l.Kind, Namespace: l.Namespace, Name: l.Name, Context: l.context, Cluster: l.Cluster,
		Health: health.Unknown, State: string(l.State),
	}
}

package explain

import (
	"cmp"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/health"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/report/internal/display"
)

// Assessments point at the answers of the pools, which no exported field leads to.
func Assessments(d *Explain) []*health.Assessment {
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
func (l *Line) briefCause() string {
	c := l.Cause
	switch {
	case c == nil && l.WaitingFor != "":
		return "waiting for " + l.WaitingFor
	case c == nil:
		return "-"
	}
	kind, _, _ := strings.Cut(c.Object, "/")
	if c.Object == l.Kind+"/"+l.Name || kind == "Machine" {
		kind = ""
	}
	switch {
	case c.Condition == "":
		return display.Joined(": ", kind, c.Message)
	case strings.HasPrefix(c.Message, c.Condition+" is "): // the condition has no message
		return display.Joined(": ", kind, cmp.Or(c.Reason, c.Message))
	case strings.Contains(c.Message, c.Reason):
		return display.Joined(": ", kind, c.Message)
	}
	return display.Joined(": ", kind, c.Reason, c.Message)
}

package explain

import (
	"fmt"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/report/internal/display"
)

func (s *story) rollout() {
	if s.pool.State == nodepool.Deleting || s.pool.State == nodepool.Unsupported {
		return
	}
	r := s.pool.Rollout
	s.Heading("Rollout")
	s.Line(s.Wrap(display.Clean(fmt.Sprintf("complete: %s (%s); machines are being replaced: %s", r.Complete, r.Because, r.Active)), "  ", "    "))
	if counters := Counters(s.pool); counters != "" {
		s.Line("  " + counters)
	}
	s.Line(s.Wrap(Gates(s.pool), "  ", "    "))
	for _, b := range r.BlockedBy {
		s.Line(s.Yellow("  blocked by: ") + strings.TrimPrefix(s.Wrap(display.Clean("blocked by: "+s.told.omit(b)), "  ", "    "), "  blocked by: "))
	}
}

// Gates says whether, and because of what, the next pass writes the workload.
func Gates(p *nodepool.Pool) string {
	g := p.Gates
	by := map[nodepool.Answer][]string{}
	for _, c := range []struct {
		cause  string
		answer nodepool.Answer
	}{{"version", g.Version}, {"configuration", g.Config}, {"reversion", g.Revert}, {"machine template", g.PlatformTemplate}} {
		by[c.answer] = append(by[c.answer], c.cause)
	}
	yes, unknown := strings.Join(by[nodepool.Yes], ", "), strings.Join(by[nodepool.Unknown], ", ")
	pass := "the next reconcile"
	if b, _ := p.Blocked(); b.Holds() || p.Paused() {
		pass = "the first reconcile that is not blocked"
	}
	switch {
	case yes != "" && unknown != "":
		return pass + " updates the workload because of: " + yes + "; unknown: " + unknown
	case yes != "":
		return pass + " updates the workload because of: " + yes
	case unknown != "":
		return "whether " + pass + " updates the workload is unknown: " + unknown
	}
	return pass + " does not update the workload"
}

// Counters are the replicas that the workload reports.
func Counters(p *nodepool.Pool) string {
	r := p.Rollout
	var parts []string
	for _, c := range []struct {
		n    *int
		name string
	}{{r.Desired, "desired"}, {r.Updated, "updated"}, {r.Available, "available"}, {r.Total, "in total"}} {
		if c.n != nil {
			parts = append(parts, fmt.Sprintf("%d %s", *c.n, c.name))
		}
	}
	if len(parts) == 0 {
		return ""
	}
	return "replicas: " + strings.Join(parts, ", ")
}

package explain

import (
	"fmt"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/display"
)

// writeRollout writes the Rollout section of a NodePool's details:
//
//	complete: no (3 desired, replicas 4); machines are being replaced: yes
//	replicas: 3 desired, 1 updated, 3 available, 4 in total
//	the next reconcile does not update the pool's MachineDeployment or MachineSet
//	blocked by: Machine/drained-7d9f4-a is waiting for its node to drain
func (s *nodePoolDetailsWriter) writeRollout() {
	if s.pool.State == nodepool.Deleting || s.pool.State == nodepool.Unsupported {
		return
	}
	r := s.pool.Rollout
	s.Heading("Rollout")
	s.Line(s.Wrap(display.Clean(fmt.Sprintf("complete: %s (%s); machines are being replaced: %s", r.Complete, r.Because, r.Active)), "  ", "    "))
	if counters := ReplicasText(s.pool); counters != "" {
		s.Line("  " + counters)
	}
	s.Line(s.Wrap(WorkloadUpdateText(s.pool), "  ", "    "))
	for _, b := range r.BlockedBy {
		const label = "blocked by: "
		wrapped := s.Wrap(display.Clean(label+s.shown.omitFrom(b)), "  ", "    ")
		s.Line(s.Yellow("  "+label) + strings.TrimPrefix(wrapped, "  "+label))
	}
}

// WorkloadUpdateText says whether and why the operator's next reconcile updates the NodePool's workload
// (its MachineDeployment or MachineSet).
func WorkloadUpdateText(p *nodepool.Pool) string {
	certain, possible := updateReasons(p.Gates, nodepool.Yes), updateReasons(p.Gates, nodepool.Unknown)
	reconcile := "the next reconcile"
	if isBlocked, _ := p.Blocked(); isBlocked.Holds() || p.Paused() {
		reconcile = "the first reconcile that is not blocked"
	}

	const workload = "the pool's MachineDeployment or MachineSet"
	switch {
	case certain != "" && possible != "":
		return reconcile + " updates " + workload + " because of: " + certain + "; possibly also because of: " + possible
	case certain != "":
		return reconcile + " updates " + workload + " because of: " + certain
	case possible != "":
		return reconcile + " may update " + workload + " because of: " + possible
	}
	return reconcile + " does not update " + workload
}

// updateReasons names the comparisons that have the given answer. The operator makes four of them, and
// updates the workload if any finds a difference.
func updateReasons(differs nodepool.Gates, answer nodepool.Answer) string {
	var reasons []string
	if differs.Version == answer {
		reasons = append(reasons, "version")
	}
	if differs.Config == answer {
		reasons = append(reasons, "configuration")
	}
	if differs.Revert == answer {
		reasons = append(reasons, "reversion")
	}
	if differs.PlatformTemplate == answer {
		reasons = append(reasons, "machine template")
	}
	return strings.Join(reasons, ", ")
}

// ReplicasText returns the replica counts of the NodePool's workload, or "" if there are none.
func ReplicasText(p *nodepool.Pool) string {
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

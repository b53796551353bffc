package explainrun

import (
	"fmt"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool/secretstate"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/pools"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/display"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/health"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/health/pool"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/timestamps"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/report/explain"
)

// NodePoolStatus is what a watch keeps of an explained NodePool. Its Due is the next time at which the
// result can change without an event, because a time limit of the health or of a rule ends.
func NodePoolStatus(p *nodepool.Pool) pool.Status {
	s := pool.New(p.Object, p.ClusterName, string(p.State), p.Health().Assessment)
	s.Rollout = nodePoolRollout(p)
	s.Due = timestamps.Earliest(s.Due, p.Timer().Due())
	return s
}

func clusterPoolStatus(p *pools.Pool) pool.Status {
	s := pool.New(p.Object, p.Cluster, string(p.State), p.Health().Assessment)
	s.Rollout = clusterPoolRollout(p)
	s.Due = timestamps.Earliest(s.Due, p.Timer().Due())
	return s
}

func nodePoolRollout(p *nodepool.Pool) pool.Rollout {
	r := p.Rollout
	out := pool.Rollout{
		Machines:    fmt.Sprintf("%s updated, %s available, %s in total of %s", display.CountOrUnknown(r.Updated), display.CountOrUnknown(r.Available), display.CountOrUnknown(r.Total), display.CountOrUnknown(r.Desired)),
		Blocked:     len(r.BlockedBy) > 0,
		Payload:     p.EffectiveHash, // identifies the nodes' ignition configuration
		Target:      nodePoolTarget(p),
		Outdated:    outdatedMachines(p.Health()),
		Secrets:     map[string]string{},
		SecretState: secretStateText(p),
	}
	// A verdict says what will become of one token or user-data Secret.
	for _, v := range p.Verdicts {
		out.Secrets[v.Name] = string(v.Fate)
	}
	return out
}

// secretStateText returns the state of a NodePool's Secrets. If the input fits several similar states,
// they follow in parentheses, and otherwise any warning does.
func secretStateText(p *nodepool.Pool) string {
	s := secretstate.Of(p)
	hazard := secretstate.Hazard(s.States)
	switch {
	case explain.IsTokenAtRisk(p):
		return s.Brief() + " (warning: " + explain.TokenWarning + ")"
	case s.Alike && len(s.States) > 1:
		return s.Brief() + " (" + secretstate.Alternatives(s.States) + ")"
	case hazard != "":
		return s.Brief() + " (warning: " + hazard + ")"
	}
	return s.Brief()
}

func clusterPoolRollout(p *pools.Pool) pool.Rollout {
	r := p.Rollout
	out := pool.Rollout{
		Machines: fmt.Sprintf("%s up to date, %s old, %s available of %s", display.CountOrUnknown(r.UpToDate), display.CountOrUnknown(r.Old), display.CountOrUnknown(r.Available), display.CountOrUnknown(r.Desired)),
		Blocked:  len(p.BlockedBy) > 0,
		Target:   clusterPoolTarget(p),
		Outdated: outdatedMachines(p.Health()),
	}
	for _, b := range p.BlockedBy {
		out.Machines += "; blocked by " + b.Reason + " of " + b.Object
	}
	return out
}

// outdatedMachines counts the machines that are not up to date. It returns nil if the counts are unknown, or describe
// an earlier spec.
func outdatedMachines(r *health.Report) *int {
	c := r.Assessment.Counts
	if c.Total == nil || c.UpToDate == nil || health.EditPending(r) {
		return nil
	}
	return new(max(0, *c.Total-*c.UpToDate))
}

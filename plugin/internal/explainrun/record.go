package explainrun

import (
	"fmt"
	"time"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool/secretstate"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/pools"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/pool"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/advisory"
)

// poolRecord is an explained NodePool or Cluster API pool, in a common form.
type poolRecord struct {
	Observed
	// result is the pool's findings, in which suppressed ones get marked.
	result *model.Result
	// rollsWithoutUpgrade says whether machines are being or will be replaced, ignoring --upgrade.
	rollsWithoutUpgrade nodepool.Answer
	// possibleStates are the states that are consistent with the input.
	possibleStates []string
}

// records are the explained pools, in the order of reports.
func (e explanation) records() []poolRecord {
	out := make([]poolRecord, 0, len(e.nodePools)+len(e.clusterAPIPools))
	for _, p := range e.nodePools {
		out = append(out, poolRecord{Observed{NodePoolStatus(p), p.Object}, &p.Result, p.Rolls(), stateNames(p.Candidates)})
	}
	for _, p := range e.clusterAPIPools {
		s := pool.New(p.Object, p.Cluster, string(p.State), p.Health().Assessment)
		s.Rollout = clusterPoolRollout(p)
		s.Due = earliest(s.Due, p.Timer().Due())
		out = append(out, poolRecord{Observed{s, p.Object}, &p.Result, p.Rolls(), stateNames(p.Candidates)})
	}
	return out
}

func stateNames[State ~string](states []State) []string {
	return lists.Map(states, func(s State) string { return string(s) })
}

// NodePoolStatus is what a watch keeps of an explained NodePool.
func NodePoolStatus(p *nodepool.Pool) pool.Status {
	s := pool.New(p.Object, p.ClusterName, string(p.State), p.Health().Assessment)
	s.Rollout = nodePoolRollout(p)
	s.Due = earliest(s.Due, p.Timer().Due())
	return s
}

// earliest returns the earlier time. The zero time means never.
func earliest(a, b time.Time) time.Time {
	if a.IsZero() {
		return b
	}
	if !b.IsZero() && b.Before(a) {
		return b
	}
	return a
}

// rolls reports whether the pool rolls, including because of --upgrade.
func (r poolRecord) rolls() nodepool.Answer {
	byUpgrade := advisory.AnswerFromFindings(r.result.Findings)
	if r.rollsWithoutUpgrade == nodepool.Yes || byUpgrade == rollout.No {
		return r.rollsWithoutUpgrade
	}
	return nodepool.Answer(byUpgrade)
}

func (r poolRecord) hasIssues() bool {
	errors, warnings, _ := model.CountBySeverity(r.result.Findings)
	return errors+warnings > 0
}

func nodePoolRollout(p *nodepool.Pool) pool.Rollout {
	r := p.Rollout
	out := pool.Rollout{
		Machines: fmt.Sprintf("%s updated, %s available, %s in total of %s", formatCount(r.Updated), formatCount(r.Available), formatCount(r.Total), formatCount(r.Desired)),
		Blocked:  len(r.BlockedBy) > 0, Payload: p.EffectiveHash, Secrets: map[string]string{},
		SecretState: secretStateText(secretstate.Of(p)),
	}
	for _, v := range p.Verdicts {
		out.Secrets[v.Name] = string(v.Fate)
	}
	return out
}

// secretStateText returns the state of a NodePool's Secrets, with the table's footnote in parentheses.
func secretStateText(s secretstate.Summary) string {
	hazard := secretstate.Hazard(s.States)
	switch {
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
		Machines: fmt.Sprintf("%s up to date, %s old, %s available of %s", formatCount(r.UpToDate), formatCount(r.Old), formatCount(r.Available), formatCount(r.Desired)),
		Blocked:  len(p.BlockedBy) > 0,
	}
	for _, b := range p.BlockedBy {
		out.Machines += "; blocked by " + b.Reason + " of " + b.Object
	}
	return out
}

func formatCount(n *int) string {
	if n == nil {
		return "?"
	}
	return fmt.Sprint(*n)
}

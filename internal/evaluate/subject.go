package evaluate

import (
	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/gate"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/approval"
)

// subject is an unaccounted change as the gate sees it.
type subject struct {
	gate.Unit
	// annotation is the reason that a changed object gives itself.
	annotation string
	// coveredBy are units whose approvals, all together, stand for this one.
	coveredBy []gate.Unit
}

// approver adds to the recorded approvals the other ways in which a subject is allowed.
type approver struct {
	*approval.Matcher
	subjects map[gate.Unit]*subject
}

// Unit implements gate.Approver.
func (a approver) Unit(u gate.Unit) gate.Approval {
	own, s := a.Matcher.Unit(u), a.subjects[u]
	if own.Reason != "" || s == nil {
		return own
	}
	if covering := a.all(s.coveredBy); covering.Reason != "" {
		return covering
	}
	if s.annotation != "" && !a.Change.RequireApproval {
		return gate.Approval{Reason: s.annotation}
	}
	return own
}

func (a approver) all(units []gate.Unit) (last gate.Approval) {
	for _, u := range units {
		if last = a.Matcher.Unit(u); last.Reason == "" {
			break
		}
	}
	return last
}

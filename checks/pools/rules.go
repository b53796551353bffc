package pools

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

// Rules lists the rules over explained pools.
func Rules() []model.Rule[*Pool] { return slices.Clone(rules) }

var rules = append([]model.Rule[*Pool]{
	blocked, deletionBlocked, topologyNotReconciled, endless, onDeleteOld, pausedChange, engineNewer, mixedContent,
}, healthRules()...)

// finding makes a finding about the pool that points at a value.
func (p *Pool) finding(at place, message string) model.Finding {
	f := model.Finding{Object: p.Object.Ref(), Message: message, Position: at.object.At(at.value)}
	if at.object == p.Object {
		f.Field = at.value.Path()
	}
	return f
}

// changes reports whether machines, or a managed control plane, wait to be replaced.
func (p *Pool) changes() bool {
	if p.counted {
		outdated := p.old() > 0 || p.behind
		return outdated || p.pending != nil
	}
	if len(p.Why) > 0 {
		return true
	}

	fresh := counter(p.Object, "upToDateReplicas")
	all := counter(p.Object, "replicas")
	if fresh == nil || all == nil {
		return false
	}
	return current(p.Object) && *fresh < *all
}

func (p *Pool) is(states ...State) bool { return slices.Contains(states, p.State) }

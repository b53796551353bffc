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

// newFinding returns a finding about the pool, positioned at a field.
func (p *Pool) newFinding(at objectField, message string) model.Finding {
	f := model.Finding{Object: p.Object.Ref(), Message: message, Position: at.object.At(at.value)}
	if at.object == p.Object {
		f.Field = at.value.Path()
	}
	return f
}

// hasPendingChange reports whether machines, or a managed control plane, have yet to get the desired
// spec.
func (p *Pool) hasPendingChange() bool {
	if p.comparison.countedAllOutdated {
		outdated := p.outdatedCount() > 0 || p.comparison.providerIsUpdating
		return outdated || p.pendingTopologyUpgrade != nil
	}
	if len(p.Why) > 0 {
		return true
	}

	upToDate := p.reportedUpToDateCount()
	total := statusCounter(p.Object, "replicas")
	if upToDate == nil || total == nil {
		return false
	}
	return isStatusCurrent(p.Object) && *upToDate < *total
}

func (p *Pool) isInState(states ...State) bool { return slices.Contains(states, p.State) }

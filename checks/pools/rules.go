package pools

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/health"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kubelet"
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
	countsOutdated := upToDate != nil && total != nil && *upToDate < *total

	// k0s never writes status.observedGeneration, and may omit a counter of zero.
	if status := p.Object.Find("status"); p.machineManager() == health.ControlPlane && !status.Find("observedGeneration").Exists() {
		return countsOutdated || kubelet.Compare(status.Find("version").Text(), p.wantedVersion()) == kubelet.Older
	}
	return countsOutdated && isStatusCurrent(p.Object)
}

func (p *Pool) isInState(states ...State) bool { return slices.Contains(states, p.State) }

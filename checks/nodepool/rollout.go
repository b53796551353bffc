package nodepool

import (
	"cmp"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kubelet"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// readRollout returns the progress of the pool's workload (its MachineDeployment, or the MachineSet of
// an InPlace pool).
func readRollout(p *Pool) Rollout {
	if p.Workload == nil {
		return rolloutWithoutWorkload(p)
	}

	c := p.Workload.Counters
	// Since v1.14, Cluster API counts a Machine as outdated if its kubelet has another version than its spec.
	// HyperShift puts the OpenShift version there, so the counter stays 0, and we must count for ourselves.
	if p.KubeletsCountAsOutdated() {
		c.Updated = p.countUpdatedByTemplate()
		c.NativeUpdated = c.Updated
	}

	r := Rollout{Desired: c.Desired, Total: c.Total, Updated: c.Updated, Available: c.Available}
	// A v1beta1 object may have a second, "native" set of counters in status.v1beta2, which takes precedence.
	if c.HasNative && c.NativeUpdated != nil {
		r.Updated = c.NativeUpdated
	}
	if p.UpgradeType == "InPlace" {
		r.Updated = nil // a MachineSet does not count what is updated in place
		r.Complete, r.Because = inPlaceComplete(p.Workload)
	} else {
		r.Complete, r.Because = replaceComplete(c)
	}

	r.Active = isRolloutActive(p, r)
	return r
}

// KubeletsCountAsOutdated reports whether Cluster API calls Machines of the pool's workload outdated only because
// their kubelets do not have the version of OpenShift. The pool must have a workload.
func (p *Pool) KubeletsCountAsOutdated() bool {
	machines := lists.Map(p.Machines, func(m *Machine) *model.Object { return m.Object })
	return kubelet.ObjectionsToPool(p.Workload.Object, machines).ConcernKubelet()
}

// countUpdatedByTemplate counts the machines that were created from the workload's template.
func (p *Pool) countUpdatedByTemplate() *int {
	w, machineSets := p.Workload, p.Revisions
	all := 0
	current := 0
	for _, set := range machineSets {
		if n := set.Counters.Total; n != nil {
			all += *n
			if set.hasSameTemplate(w) && set.Version == w.Version {
				current += *n
			}
		}
	}

	if w.Counters.Total != nil && all >= *w.Counters.Total {
		return &current
	}

	// The input lacks some MachineSets, so use the v1beta1 counter, which also compares templates.
	status := w.Object.Get("status")
	return cmp.Or(status.Get("deprecated", "v1beta1", "updatedReplicas").Count(), status.Get("updatedReplicas").Count())
}

func rolloutWithoutWorkload(p *Pool) Rollout {
	switch {
	case !p.ManagesMachines:
		return Rollout{Active: No, Complete: Yes, Because: "platform " + p.Platform + " has no machines to replace"}
	case p.inputHasAllWorkloads():
		return Rollout{Active: No, Complete: No, Because: p.WorkloadName() + " does not exist"}
	}
	return Rollout{Active: Unknown, Complete: Unknown, Because: p.WorkloadName() + " is not in the input"}
}

// isRolloutActive returns whether machines are being replaced or updated. A workload that only scales
// or lacks an available node is incomplete, but not rolling.
func isRolloutActive(p *Pool, r Rollout) Answer {
	switch r.Complete {
	case Yes:
		return No
	case Unknown:
		return Unknown
	}

	// An InPlace pool has no count of updated machines that could show otherwise.
	if p.UpgradeType == "InPlace" || !p.hasFinishedPayloadRollout() {
		return Yes
	}
	// A new machine template leaves the payload alone, so only outdated machines show its rollout.
	return AnswerOf(!r.allUpdated())
}

// hasFinishedPayloadRollout reports whether all nodes are known to have the workload's ignition payload.
// The operator deploys a payload by writing its hash to the workload. When the last node has it, the operator
// records that hash on the NodePool as completed, and removes its in-progress annotation.
func (p *Pool) hasFinishedPayloadRollout() bool {
	return p.Hashes.deployedIsCompleted() && p.Hashes.InProgress.Absent()
}

// allUpdated reports whether every machine is known to match the workload.
func (r Rollout) allUpdated() bool {
	if r.Updated == nil || r.Total == nil {
		return false
	}
	return *r.Updated == *r.Total
}

// inferRolloutFromConditions marks the rollout as active if the workload does not show its progress but
// the operator reports an update. It must run after p.State is set: a condition does not say whether the
// operator has updated the workload yet, so the state must not be derived from this guess.
func (p *Pool) inferRolloutFromConditions() {
	if p.Rollout.Active != Unknown || p.isPausedOrBlocked() {
		return
	}
	if !p.Hashes.Completed.Set() { // No rollout has ever completed.
		return // a new pool's first machines are not a rollout
	}
	if c, _ := p.Current(UpdatingTemplate); c.True() || conditionsShowAnyUpdate(p) {
		p.Rollout.Active = Yes
	}

	// Without conditions, a deployed payload that has not completed shows the update.
	if p.Hashes.deployedNotCompleted() && len(p.Conditions) == 0 {
		p.Rollout.Active = Yes
	}
}

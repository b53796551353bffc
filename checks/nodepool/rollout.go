package nodepool

import (
	"cmp"
	"fmt"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/conditions"
)

// readRollout returns the progress of the pool's workload (its MachineDeployment, or the MachineSet of
// an InPlace pool).
func readRollout(p *Pool) Rollout {
	r := Rollout{Active: Unknown, Complete: Unknown}
	if p.Workload == nil {
		return rolloutWithoutWorkload(p, r)
	}

	c := p.Workload.Counters
	if conditions.AnyKubeletDiffers(p.Workload.Object) { // Cluster API's own counter is then wrong
		c.Updated = p.countUpdatedByTemplate()
		c.NativeUpdated = c.Updated
	}

	r.Desired = c.Desired
	r.Total = c.Total
	r.Updated = c.Updated
	r.Available = c.Available
	// The native counters are those in status.v1beta2 of a v1beta1 object.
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

// countUpdatedByTemplate counts the machines that were created from the workload's template. Cluster
// API's own counter stays 0 from v1.14 on, because it compares the kubelet's version with that of
// OpenShift.
func (p *Pool) countUpdatedByTemplate() *int {
	w := p.Workload
	all := 0
	current := 0
	for _, set := range p.Revisions {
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

func rolloutWithoutWorkload(p *Pool, r Rollout) Rollout {
	switch {
	case !p.Automated:
		r.Active = No
		r.Complete = Yes
		r.Because = "platform " + p.Platform + " has no machines to replace"
	case p.Has.Workload: // the input has all workloads, so this one does not exist
		r.Active = No
		r.Complete = No
		r.Because = p.WorkloadName() + " does not exist"
	default:
		r.Because = p.WorkloadName() + " is not in the input"
	}
	return r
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

	hashes := p.Hashes
	deployedPayloadHasCompleted := hashes.deployedIsCompleted() && hashes.InProgress.Absent()
	if p.UpgradeType == "InPlace" || !deployedPayloadHasCompleted {
		return Yes
	}
	return AnswerOf(!r.allUpdated())
}

// allUpdated reports whether every machine is known to match the workload.
func (r Rollout) allUpdated() bool {
	if r.Updated == nil || r.Total == nil {
		return false
	}
	return *r.Updated == *r.Total
}

// inferRolloutFromConditions marks the rollout as active if the workload does not show its progress but
// the operator reports an update. It must run after the state is decided, because conditions do not say
// whether the workload has been written yet.
func (p *Pool) inferRolloutFromConditions() {
	if p.Rollout.Active != Unknown || p.isPausedOrBlocked() {
		return
	}
	if !p.Hashes.Completed.Set() {
		return // a new pool's first machines are not a rollout
	}
	if c, _ := p.Current(UpdatingTemplate); c.True() || conditionsShowAnyUpdate(p) {
		p.Rollout.Active = Yes
	}

	// Without conditions, a deployed payload that has not completed shows the update.
	if p.Hashes.deployedAhead() && len(p.Conditions) == 0 {
		p.Rollout.Active = Yes
	}
}

// replaceComplete is the operator's completion test for a MachineDeployment: its status is current, and
// every replica counter equals spec.replicas. That includes the native counters (status.v1beta2) of a
// v1beta1 object. It also returns the reason.
func replaceComplete(c Counters) (Answer, string) {
	if c.Observed < c.Generation {
		return No, fmt.Sprintf("its status is for generation %d, but its spec is at %d", c.Observed, c.Generation)
	}
	counters := []counter{{"replicas", c.Total}, {"updated", c.Updated}, {"available", c.Available}}
	if c.HasNative {
		counters = append(counters, counter{"up-to-date (native)", c.NativeUpdated}, counter{"available (native)", c.NativeAvailable})
	}
	return compareCounters(c.Desired, counters)
}

type counter struct {
	name  string
	value *int
}

func compareCounters(desired *int, counters []counter) (Answer, string) {
	if desired == nil {
		return Unknown, "spec.replicas is not set"
	}

	missing := ""
	for _, c := range counters {
		switch {
		case c.value == nil && missing == "":
			missing = c.name
		case c.value != nil && *c.value != *desired:
			return No, fmt.Sprintf("%d desired, %s %d", *desired, c.name, *c.value)
		}
	}

	if missing != "" {
		return Unknown, "the " + missing + " counter is not reported"
	}
	return Yes, fmt.Sprintf("all counters equal the desired %d", *desired)
}

// inPlaceComplete compares the target and the reached hash of an in-place MachineSet. If both are
// absent, it is complete.
func inPlaceComplete(w *Workload) (Answer, string) {
	target, _ := w.Object.Annotation(AnnotationInPlaceTarget)
	current, _ := w.Object.Annotation(AnnotationCompleted)
	switch {
	case target == "" && current == "":
		return Yes, "no in-place upgrade is recorded on the MachineSet"
	case target == current:
		return Yes, "all nodes have reached " + target
	}
	return No, fmt.Sprintf("nodes are at %s, target is %s", cmp.Or(current, "(none)"), cmp.Or(target, "(none)"))
}

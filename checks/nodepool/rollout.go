package nodepool

import (
	"cmp"
	"fmt"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/conditions"
)

// readRollout judges the progress of the workload.
func readRollout(p *Pool) Rollout {
	r := Rollout{Active: Unknown, Complete: Unknown}
	if p.Workload == nil {
		return withoutWorkload(p, r)
	}

	c := p.Workload.Counters
	if conditions.KubeletsDiffer(p.Workload.Object) {
		c.Updated = p.updatedByTemplate()
		c.NativeUpdated = c.Updated
	}

	r.Desired = c.Desired
	r.Total = c.Total
	r.Updated = c.Updated
	r.Available = c.Available
	if c.HasNative && c.NativeUpdated != nil {
		r.Updated = c.NativeUpdated
	}
	if p.UpgradeType == "InPlace" {
		r.Updated = nil // a MachineSet does not count what is updated in place
		r.Complete, r.Because = inPlaceComplete(p.Workload)
	} else {
		r.Complete, r.Because = replaceComplete(c)
	}

	r.Active = active(p, r)
	return r
}

// updatedByTemplate counts the machines that were made from the workload's template. Cluster API's
// own counter stays 0 from v1.14, which compares their kubelets with the version of OpenShift.
func (p *Pool) updatedByTemplate() *int {
	w := p.Workload
	all := 0
	current := 0
	for _, set := range p.Revisions {
		if n := set.Counters.Total; n != nil {
			all += *n
			if set.matches(w) && set.Version == w.Version {
				current += *n
			}
		}
	}

	if w.Counters.Total != nil && all >= *w.Counters.Total {
		return &current
	}

	// The older counter goes by the template too.
	status := w.Object.Get("status")
	return cmp.Or(status.Get("deprecated", "v1beta1", "updatedReplicas").Count(), status.Get("updatedReplicas").Count())
}

func withoutWorkload(p *Pool, r Rollout) Rollout {
	switch {
	case !p.Automated:
		r.Active = No
		r.Complete = Yes
		r.Because = "platform " + p.Platform + " has no machines to replace"
	case p.Has.Workload:
		r.Active = No
		r.Complete = No
		r.Because = p.WorkloadName() + " does not exist"
	default:
		r.Because = p.WorkloadName() + " is not in the input"
	}
	return r
}

// active tells whether machines are being replaced or updated. A workload that
// is incomplete only because it scales or a node is not available, with every
// machine at the completed target, is not rolling.
func active(p *Pool, r Rollout) Answer {
	switch r.Complete {
	case Yes:
		return No
	case Unknown:
		return Unknown
	}

	h := p.Hashes
	settled := h.deployedCompleted() && h.InProgress.Absent()
	if p.UpgradeType == "InPlace" || !settled {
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

// rollsByConditions fills in that a pool is rolling where the workload is missing from the
// input, but the operator reports an update. It runs after the state is decided, because the
// conditions do not say whether the workload has been written yet.
func (p *Pool) rollsByConditions() {
	if p.Rollout.Active != Unknown || p.held() {
		return
	}
	if !p.Hashes.Completed.Set() {
		return
	}
	if c, _ := p.Current(UpdatingTemplate); c.True() || updateRuns(p) {
		p.Rollout.Active = Yes
	}

	// Without conditions, a deployed payload that has not completed shows the update.
	if p.Hashes.deployedAhead() && len(p.Conditions) == 0 {
		p.Rollout.Active = Yes
	}
}

// replaceComplete is the operator's formula for a MachineDeployment: every
// replica counter equals the wanted number and the status is of the present
// generation. v1beta1 objects with the native counters must agree in both.
func replaceComplete(c Counters) (Answer, string) {
	if c.Observed < c.Generation {
		return No, fmt.Sprintf("its status is for generation %d, but its spec is at %d", c.Observed, c.Generation)
	}
	pairs := []counter{{"replicas", c.Total}, {"updated", c.Updated}, {"available", c.Available}}
	if c.HasNative {
		pairs = append(pairs, counter{"up-to-date (native)", c.NativeUpdated}, counter{"available (native)", c.NativeAvailable})
	}
	return compareCounters(c.Desired, pairs)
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

// inPlaceComplete compares the two annotations of an in-place MachineSet. Both
// absent counts as complete.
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

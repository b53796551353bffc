package nodepool

import (
	"cmp"
	"fmt"
)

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

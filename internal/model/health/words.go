package health

import (
	"fmt"
	"time"

	"k8s.io/apimachinery/pkg/util/duration"

	"github.com/rollout-pin/kubectl-rollout-pin/checks"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/plural"
)

// age is the time since something happened, as kubectl prints it.
func (r *Report) age(t time.Time) string { return duration.HumanDuration(r.Now.Sub(t)) }

// summary gives the counts in a sentence.
func (r *Report) summary() string {
	c := r.facts.Counts
	switch {
	case !r.reported():
		return "The input has no status for this pool."
	case r.Deleting() && c.Total != nil:
		return "It is being deleted, with " + plural.Count(*c.Total, "machine") + " left."
	case r.Deleting():
		return "It is being deleted."
	case r.facts.Machineless:
		return "It manages no machines."
	case c.Desired == nil && c.Available == nil:
		return "The input does not say how many machines are available."
	case c.Desired == nil:
		return machinesAre(*c.Available, *c.Available) + " available."
	case c.Available == nil:
		return "It should have " + plural.Count(*c.Desired, "machine") + "; the input does not say how many are available."
	case *c.Desired == 0 && *c.Available == 0 && (c.Total == nil || *c.Total == 0):
		return "It is scaled to zero."
	case *c.Desired == 0 && *c.Available == 0:
		return "It is scaling to zero, with " + plural.Count(*c.Total, "machine") + " left."
	}
	text := machinesAre(*c.Available, *c.Desired) + " available"
	if *c.Available > *c.Desired {
		text = fmt.Sprintf("%s available, %d wanted", plural.Count(*c.Available, "machine"), *c.Desired)
	}
	switch {
	case r.Assessment.Health == Healthy:
		return text + " and up to date."
	case c.UpToDate != nil && c.Total != nil && *c.UpToDate < *c.Total:
		text += "; "
		if *c.Total > max(*c.Desired, *c.Available) { // during a surge, the parts add up to neither
			text += fmt.Sprintf("%d exist: ", *c.Total)
		}
		return fmt.Sprintf("%s%d up to date, %d outdated.", text, *c.UpToDate, *c.Total-*c.UpToDate)
	}
	return text + "."
}

func machinesAre(n, of int) string {
	if of == 1 {
		return fmt.Sprintf("%d of 1 machine is", n)
	}
	return fmt.Sprintf("%d of %d machines are", n, of)
}

// waitingFor says what has to happen next for the pool to be Healthy, or gone.
func (r *Report) waitingFor() string {
	a, c := r.Assessment, r.facts.Counts
	switch {
	case a.Health == Healthy:
		return ""
	case a.Health == Unknown:
		return "a controller to report its status"
	case r.Deleting() && exceeds(c.Total, new(0)):
		return plural.Count(*c.Total, "machine") + " to be deleted"
	case r.Deleting():
		return "its finalizers to be removed"
	case a.Health == Suspended:
		return r.holds[0].Until
	case a.Unseen:
		return "the controller to see the latest edit"
	case exceeds(c.Total, c.UpToDate):
		return plural.Count(*c.Total-*c.UpToDate, "outdated machine") + " to be replaced or updated"
	case exceeds(c.Desired, c.Total):
		return plural.Count(*c.Desired-*c.Total, "machine") + " to be created"
	case exceeds(c.Desired, c.Available):
		return plural.Count(*c.Desired-*c.Available, "machine") + " to become available"
	case exceeds(c.Total, c.Desired):
		return plural.Count(*c.Total-*c.Desired, "machine") + " to be deleted"
	case a.Health != Progressing:
		return a.Chain[0].Subject() + " to recover"
	case r.facts.Rolls || r.Work == Rollout:
		return "the rollout to finish"
	}
	return "the controller to report that the pool is ready"
}

func exceeds(a, b *int) bool { return a != nil && b != nil && *a > *b }

// maxNotes keeps a dump with one systematic fault readable.
const maxNotes = 3

var counterFields = []string{"replicas", "readyReplicas", "availableReplicas", "updatedReplicas", "upToDateReplicas", "observedGeneration"}

// unreadableFields names the fields that have another type than the API gives them.
func (r *Report) unreadableFields() []string {
	var out []string
	note := func(o *checks.Object, v checks.Value, wanted string) {
		if len(out) < maxNotes {
			out = append(out, fmt.Sprintf("%s %s: %s is not %s, and was ignored", o.Kind, o.Name, v.Path(), wanted))
		}
	}
	for _, o := range append(r.owners(), r.Machines...) {
		status := o.Find("status")
		if status.Exists() && !status.IsMap() {
			note(o, status, "a map")
		}
		numbers := []checks.Value{o.Find("spec", "replicas")}
		for _, field := range counterFields {
			numbers = append(numbers, status.Find(field), status.Find("v1beta2", field))
		}
		for _, v := range numbers {
			if _, ok := v.Int(); v.Exists() && !ok && HasStatus(o) {
				note(o, v, "a number")
			}
		}
		if v := status.Find("conditions"); v.Exists() && !v.IsList() {
			note(o, v, "a list")
		}
		for _, field := range []string{"creationTimestamp", "deletionTimestamp"} {
			if v := o.Find("metadata", field); v.Exists() && v.Time().IsZero() {
				note(o, v, "an RFC 3339 time")
			}
		}
		for _, c := range r.of(o) {
			if c.Changed.IsZero() && c.Value.Find("lastTransitionTime").Exists() {
				note(o, c.Value.Find("lastTransitionTime"), "an RFC 3339 time")
			}
			if !c.True() && !c.False() && c.Status != "Unknown" && c.Status != "" {
				note(o, c.Value.Find("status"), "True, False or Unknown")
			}
		}
	}
	return out
}

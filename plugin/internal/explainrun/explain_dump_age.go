package explainrun

import (
	"sync"
	"time"

	"k8s.io/apimachinery/pkg/util/duration"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/health"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/conditions"
)

// oldDumpAge is the age of its newest timestamp from which a dump may be out of date.
const oldDumpAge = time.Hour

// dumpAgeNoter returns a function that warns of a verdict that may be due to the age of a dump:
//
//	Monday    A dump is taken, one minute after a Machine began to drain.
//	Tuesday   explain reads it without --now, and finds the drain far past its time limit.
//
// An idle cluster has old timestamps too, so the function only adds a note, and the health stays.
func dumpAgeNoter(req *Request, s *model.Snapshot) func(*health.Report) {
	note := sync.OnceValue(func() string {
		newest := newestTimestamp(s, req.Now)
		if newest.IsZero() || req.Now.Sub(newest) < oldDumpAge {
			return ""
		}
		return "explain measures how long each step has taken up to the present time, but the newest timestamp in the input is " + duration.HumanDuration(req.Now.Sub(newest)) +
			" old; if the dump is old too, pass the time at which it was taken as --now"
	})

	return func(r *health.Report) {
		if !req.readsFiles() || req.Dated { // With --now, the user has dated the dump.
			return
		}

		// Step is the overdue step, if any. A failure without a start time does not depend on the current time.
		a := &r.Assessment
		pastLimit := a.Step != health.NoStep && !a.Since.IsZero()
		if pastLimit && note() != "" {
			a.Notes = append(a.Notes, note())
		}
	}
}

func newestTimestamp(s *model.Snapshot, now time.Time) time.Time {
	var newest time.Time
	consider := func(v model.Value) {
		if t := v.Time(); t.After(newest) && !t.After(now) {
			newest = t
		}
	}

	for _, kind := range s.Kinds() {
		for _, o := range s.List(kind, "") {
			metadata := o.Find("metadata")
			consider(metadata.Find("creationTimestamp"))
			consider(metadata.Find("deletionTimestamp"))
			consider(o.Find("lastTimestamp")) // of an Event

			for _, entry := range metadata.Find("managedFields").Items() {
				consider(entry.Find("time"))
			}
			for _, path := range conditions.StatusPaths {
				for _, c := range o.Find(path...).Find("conditions").Items() {
					consider(c.Find("lastTransitionTime"))
				}
			}
		}
	}
	return newest
}

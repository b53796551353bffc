package chain

import (
	"strings"
	"time"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/health/internal/tree"
)

const (
	// eventLifetime is how long an API server keeps an Event.
	eventLifetime = time.Hour
	// eventLead is how long before a condition an Event can be about the same problem.
	eventLead = 10 * time.Minute
)

// Now is a start after which no Event of the past counts. Warning records when that changes.
func (r Reader) Now() time.Time { return r.Timer.NowFor() }

// Recently is a start after which the Events count that an API server would still have.
func (r Reader) Recently() time.Time { return r.Now().Add(-eventLifetime) }

// Warning is the latest Warning Event of an object that is not older than a start.
func (r Reader) Warning(o *tree.Object, start time.Time) (Link, bool) {
	var newest *tree.Event
	for i, event := range o.Warnings {
		if event.LastSeen.Before(start) {
			continue
		}
		if newest == nil || event.LastSeen.After(newest.LastSeen) {
			newest = &o.Warnings[i]
		}
	}
	if newest == nil {
		return Link{}, false
	}

	r.Timer.Expect(newest.LastSeen, newest.LastSeen.Add(eventLifetime))
	return eventLink(o.Object, *newest), true
}

// WithWarning adds to a link of an object the words of a Warning Event that it lacks.
func (r Reader) WithWarning(o *tree.Object, link Link) Link {
	if link.Weight == Failed && link.Message != "" {
		return link
	}

	start := r.Recently()
	if !link.Since.IsZero() {
		start = link.Since.Add(-eventLead)
	}
	event, found := r.Warning(o, start)
	if !found {
		return link
	}
	if link.Message != "" && strings.Contains(event.Message, link.Message) {
		return link
	}

	link.extend(event.Message)
	link.Weight = max(link.Weight, event.Weight)
	return link
}

package chain

import (
	"strings"
	"time"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/health/internal/tree"
)

const (
	// eventLifetime is how long an API server keeps an Event.
	eventLifetime = time.Hour
	// eventLead is how long before a condition an Event can be about the same problem.
	eventLead = 10 * time.Minute
)

// Now returns the current time, as a start that excludes all past Events.
func (r Reader) Now() time.Time { return r.Timer.NowFor() }

// EventRetentionStart returns the time of the oldest Event that an API server would still have.
func (r Reader) EventRetentionStart() time.Time { return r.Now().Add(-eventLifetime) }

// LatestWarning returns the object's latest Warning Event that was seen at or after start.
func (r Reader) LatestWarning(o *tree.Object, start time.Time) (Link, bool) {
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

	// The result can change at these times, so a watching command must evaluate again.
	r.Timer.Expect(newest.LastSeen, newest.LastSeen.Add(eventLifetime))
	return eventLink(o.Object, *newest), true
}

// WithWarning appends the object's recent Warning Event to a link, unless the link already explains as much.
func (r Reader) WithWarning(o *tree.Object, link Link) Link {
	if link.Significance == ReportsError && link.Message != "" {
		return link
	}

	start := r.EventRetentionStart()
	if !link.Since.IsZero() {
		start = link.Since.Add(-eventLead)
	}
	event, found := r.LatestWarning(o, start)
	if !found {
		return link
	}
	if link.Message != "" && strings.Contains(event.Message, link.Message) {
		return link
	}

	link.appendFact(event.Message)
	link.Significance = max(link.Significance, event.Significance)
	return link
}

package tree

import (
	"cmp"
	"time"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

// EventKind is that of Events. The group events.k8s.io serves the same objects.
var EventKind = model.GroupKind{Kind: "Event"}

// Event is a Warning Event, of either API.
type Event struct {
	Reason    string
	Message   string
	FirstSeen time.Time
	LastSeen  time.Time
	// Count is how often it occurred, 0 if that is not recorded.
	Count int
}

func isEvent(kind model.GroupKind) bool {
	return kind == EventKind || kind == model.GroupKind{Group: "events.k8s.io", Kind: "Event"}
}

// IsRoutineEvent is true for an Event that no cause can use: one that is no warning, or about a Pod.
func IsRoutineEvent(o *model.Object) bool {
	if o.Kind != "Event" || !isEvent(o.GroupKind()) {
		return false
	}
	return o.Find("type").Text() != "Warning" || regarding(o).Find("kind").Text() == "Pod"
}

func regarding(event *model.Object) model.Value {
	if v := event.Find("involvedObject"); v.Exists() {
		return v
	}
	return event.Find("regarding")
}

func (r *Relations) addEvent(event *model.Object) {
	if IsRoutineEvent(event) {
		return
	}

	about := regarding(event)
	key := objectKey{
		kind:      about.Find("kind").Text(),
		namespace: cmp.Or(about.Find("namespace").Text(), event.Namespace),
		name:      about.Find("name").Text(),
	}
	r.events[key] = append(r.events[key], event)
}

func (r *Relations) warningsOf(o *model.Object) []Event {
	var warnings []Event
	for _, event := range r.events[keyOf(o)] {
		if !aboutPredecessor(event, o) {
			warnings = append(warnings, readEvent(event))
		}
	}
	return warnings
}

// aboutPredecessor reports whether an Event is about an earlier object of the same name.
func aboutPredecessor(event, o *model.Object) bool {
	about := regarding(event).Find("uid").Text()
	own := o.Find("metadata", "uid").Text()
	if about == "" || own == "" {
		return false
	}
	return about != own
}

func readEvent(e *model.Object) Event {
	created := e.Find("metadata", "creationTimestamp").Time()
	happened := e.Find("eventTime").Time()
	count, _ := e.Find("count").Int()
	olderCount, _ := e.Find("deprecatedCount").Int()
	seriesCount, _ := e.Find("series", "count").Int()

	return Event{
		Count:     max(count, olderCount, seriesCount),
		Reason:    e.Find("reason").Text(),
		Message:   cmp.Or(e.Find("message").Text(), e.Find("note").Text()),
		FirstSeen: Earliest(created, happened, e.Find("firstTimestamp").Time(), e.Find("deprecatedFirstTimestamp").Time()),
		LastSeen: Latest(created, happened, e.Find("lastTimestamp").Time(), e.Find("deprecatedLastTimestamp").Time(),
			e.Find("series", "lastObservedTime").Time()),
	}
}

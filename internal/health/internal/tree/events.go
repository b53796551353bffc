package tree

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/provider"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/timestamps"
)

// EventKind is the kind of core Events. The group events.k8s.io serves the same objects.
var EventKind = model.GroupKind{Kind: "Event"}

// MarkedUnhealthy is the reason of the Normal Event with which a health check fails a Machine.
const MarkedUnhealthy = "MachineMarkedUnhealthy"

// Event is an Event of either API.
type Event struct {
	// Kind and Name are those of the object that it is about.
	Kind string
	Name string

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

// IsRoutineEvent reports whether an Event cannot explain a problem: it is not a warning, is about a Pod, or
// is known to be harmless.
func IsRoutineEvent(o *model.Object) bool {
	if o.Kind != "Event" || !isEvent(o.GroupKind()) {
		return false
	}
	if o.Find("reason").Text() == MarkedUnhealthy {
		return false
	}
	return !isWarning(o) || regarding(o).Find("kind").Text() == "Pod" || provider.IsHarmlessEvent(messageOf(o))
}

func messageOf(event *model.Object) string {
	return cmp.Or(event.Find("message").Text(), event.Find("note").Text())
}

func isWarning(event *model.Object) bool { return event.Find("type").Text() == "Warning" }

func regarding(event *model.Object) model.Value {
	if v := event.Find("involvedObject"); v.Exists() {
		return v
	}
	return event.Find("regarding")
}

// addEvent indexes a Warning by its object. An Event about a machine is also indexed by the prefix of its
// name, for EventsOfFormerMachines.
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
	if key.kind == nodeKind.Kind {
		key.namespace = "" // Nodes are cluster-scoped, although their Events are not
	}
	if isWarning(event) {
		r.events[key] = append(r.events[key], event)
	}

	// A Machine's bootstrap config and infrastructure object have its name.
	if strings.HasSuffix(key.kind, "Machine") || strings.HasSuffix(key.kind, "Config") {
		prefixKey := objectKey{namespace: key.namespace, name: generatedNamePrefix(key.name)}
		r.machineEvents[prefixKey] = append(r.machineEvents[prefixKey], event)
	}
}

// longestPrefix is where Kubernetes' name generator cuts a prefix, and randomLength what it adds.
const (
	longestPrefix = 58
	randomLength  = 5
)

// generatedNamePrefix removes the random suffix. A name of the maximum length may have lost the hyphen before it.
func generatedNamePrefix(name string) string {
	if len(name) == longestPrefix+randomLength {
		return name[:longestPrefix]
	}
	return name[:strings.LastIndexByte(name, '-')+1]
}

// EventsOfFormerMachines returns the Events about machines of the pool that no longer exist, the oldest
// first. They may be the only record of why a replaced machine failed. No owner reference is left, so they
// are matched by name: a MachineSet or control plane NAME calls its Machines NAME-xxxxx.
func (t *Tree) EventsOfFormerMachines() []Event {
	creators := lists.Map(t.Sets, func(s Set) *Object { return s.Object })
	if t.Manager == ManagedByControlPlane {
		creators = append(creators, t.Pool)
	}

	var former []Event
	for _, creator := range creators {
		prefix := creator.Name + "-"
		key := objectKey{namespace: creator.Namespace, name: prefix[:min(len(prefix), longestPrefix)]}

		for _, source := range t.in.Relations.machineEvents[key] {
			if event := readEvent(source); !t.hasObjectNamed(event.Name) {
				former = append(former, event)
			}
		}
	}

	slices.SortStableFunc(former, func(a, b Event) int { return a.LastSeen.Compare(b.LastSeen) })
	return former
}

func (t *Tree) hasObjectNamed(name string) bool {
	return slices.ContainsFunc(t.orderedObjects, func(o *Object) bool { return o.Name == name })
}

func (r *Relations) warningsOf(o *model.Object) []Event {
	var warnings []Event
	for _, event := range r.events[keyOf(o)] {
		if !isAboutEarlierObjectOfSameName(event, o) {
			warnings = append(warnings, readEvent(event))
		}
	}
	return warnings
}

func isAboutEarlierObjectOfSameName(event, o *model.Object) bool {
	eventUID := regarding(event).Find("uid").Text()
	objectUID := o.Find("metadata", "uid").Text()
	if eventUID == "" || objectUID == "" {
		return false
	}
	return eventUID != objectUID
}

func readEvent(e *model.Object) Event {
	created := e.Find("metadata", "creationTimestamp").Time()
	happened := e.Find("eventTime").Time()
	count, _ := e.Find("count").Int()
	olderCount, _ := e.Find("deprecatedCount").Int()
	seriesCount, _ := e.Find("series", "count").Int()

	return Event{
		Kind:      regarding(e).Find("kind").Text(),
		Name:      regarding(e).Find("name").Text(),
		Count:     max(count, olderCount, seriesCount),
		Reason:    e.Find("reason").Text(),
		Message:   messageOf(e),
		FirstSeen: timestamps.Earliest(created, happened, e.Find("firstTimestamp").Time(), e.Find("deprecatedFirstTimestamp").Time()),
		LastSeen: timestamps.Latest(created, happened, e.Find("lastTimestamp").Time(), e.Find("deprecatedLastTimestamp").Time(),
			e.Find("series", "lastObservedTime").Time()),
	}
}

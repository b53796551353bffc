package workloadcluster

import (
	"cmp"
	"slices"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"
)

// Event is a Warning Event.
type Event struct {
	Reason   string
	Message  string
	LastSeen time.Time
}

// Ref names an object in a namespace.
type Ref struct{ Kind, Namespace, Name string }

// LatestWarning returns the latest Warning Event that says why a pod does not start or stop, or why a
// controller cannot create one.
func (c *Cluster) LatestWarning(about Ref) (Event, bool) {
	event, found := c.warnings[about]
	return event, found
}

// ControllersFailingToCreate returns the controllers that have a FailedCreate Event, sorted.
func (c *Cluster) ControllersFailingToCreate() []Ref {
	var refused []Ref
	for about, event := range c.warnings {
		if event.Reason == "FailedCreate" {
			refused = append(refused, about)
		}
	}

	slices.SortFunc(refused, func(a, b Ref) int {
		return cmp.Or(cmp.Compare(a.Kind, b.Kind), cmp.Compare(a.Namespace, b.Namespace), cmp.Compare(a.Name, b.Name))
	})
	return refused
}

func (b *Builder) addEvent(o *corev1.Event) {
	if o.Type != corev1.EventTypeWarning {
		return
	}

	event := trimEvent(o)
	about := Ref{Kind: o.InvolvedObject.Kind, Namespace: cmp.Or(o.InvolvedObject.Namespace, o.Namespace), Name: o.InvolvedObject.Name}
	if about.Kind == string(NodeKind) {
		b.nodeWarnings[about.Name] = append(b.nodeWarnings[about.Name], event)
		return
	}

	if isQuotable(event) && !event.LastSeen.Before(b.cluster.warnings[about].LastSeen) {
		b.cluster.warnings[about] = event
	}
}

// isQuotable reports whether an Event names a cause and is safe to print. Events of probes, hooks and
// container starts can quote a command or its output.
func isQuotable(event Event) bool {
	switch event.Reason {
	case "FailedCreate", "FailedMount", "FailedAttachVolume", "FailedCreatePodSandBox", "FailedKillPod":
		return true
	case "Failed":
		return strings.HasPrefix(event.Message, "Failed to pull image ")
	}
	return false
}

func trimEvent(event *corev1.Event) Event {
	last := event.CreationTimestamp.Time
	switch {
	case event.Series != nil:
		last = event.Series.LastObservedTime.Time
	case !event.LastTimestamp.IsZero():
		last = event.LastTimestamp.Time
	case !event.EventTime.IsZero():
		last = event.EventTime.Time
	}
	return Event{Reason: event.Reason, Message: event.Message, LastSeen: last}
}

package propagation

import (
	"time"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/timestamps"
)

// editedAt returns the latest time at which an object can have been edited. Writes of the status count,
// because an edit that only removes a field leaves no time in managedFields.
func (t *poll) editedAt(o *model.Object) time.Time {
	version := o.Get("metadata", "uid").Text() + "/" + o.Get("metadata", "generation").Text()
	if generation(o) == 0 {
		version += o.Get("metadata", "resourceVersion").Text()
	}
	seen := t.tracer.firstSeen[o.Reference()]
	if seen.version != version {
		seen = firstRead{version, t.input.Now}
		t.tracer.firstSeen[o.Reference()] = seen
	}
	at := o.Get("metadata", "creationTimestamp").Time()
	if generation(o) != 1 {
		at = lastWrite(o, at)
	}
	// An edit cannot be later than the poll that first showed it, whatever the server's timestamps say.
	if at.After(seen.at) {
		return seen.at
	}
	return at
}

// firstRead is when a version of an object was first read.
type firstRead struct {
	version string
	at      time.Time
}

// lastWrite returns the latest of at and the times in managedFields.
func lastWrite(o *model.Object, at time.Time) time.Time {
	for _, entry := range o.Get("metadata", "managedFields").Items() {
		at = timestamps.Latest(at, entry.Get("time").Time())
	}
	return at
}

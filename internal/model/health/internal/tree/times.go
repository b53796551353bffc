package tree

import (
	"slices"
	"time"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

// Latest is the last of some times.
func Latest(times ...time.Time) time.Time { return slices.MaxFunc(times, time.Time.Compare) }

// Earliest is the first recorded time, zero when there is none.
func Earliest(times ...time.Time) time.Time {
	var first time.Time
	for _, t := range times {
		if t.IsZero() {
			continue
		}
		if first.IsZero() || t.Before(first) {
			first = t
		}
	}
	return first
}

// LastActivity is the latest recorded time at which anything happened to some objects, which may be nil.
func LastActivity(objects ...*Object) time.Time {
	var last time.Time
	for _, o := range objects {
		if o == nil {
			continue
		}

		last = Latest(last, o.Created, o.Deleted, o.Edited(), o.Watched)
		for _, c := range o.conditions {
			// A retry is no progress.
			if c.Changed.After(last) && !c.Fault() {
				last = c.Changed
			}
		}
	}
	return last
}

// Timeout reads a duration of both API versions: nameSeconds in a group of fields, or name.
func Timeout(spec model.Value, group, name string) time.Duration {
	seconds, _ := spec.Find(group, name+"Seconds").Int()
	older, _ := time.ParseDuration(spec.Find(name).Text())
	return max(time.Duration(seconds)*time.Second, older)
}

// SpecWritten is when the pool got its present spec, zero if that is not recorded.
func (t *Tree) SpecWritten() time.Time {
	written := Latest(t.Pool.Edited(), t.Pool.Watched)
	if t.neverEdited() {
		return Latest(written, t.Pool.Created)
	}
	return written
}

func (t *Tree) neverEdited() bool {
	generation := t.Pool.Generation()
	if generation == 1 || t.Manager != Provider {
		return generation == 1
	}

	// The controller of a MachinePool itself writes the bootstrap Secret and the instances to the spec.
	unedited := 1
	bootstrap := t.MachineSpec().Find("bootstrap")
	if bootstrap.Find("configRef").Exists() && bootstrap.Find("dataSecretName").Text() != "" {
		unedited++
	}
	if len(t.Pool.Find("spec", "providerIDList").Items()) > 0 {
		unedited++
	}
	return generation == unedited
}

// DeletionStart is when the pool or its parent was deleted.
func (t *Tree) DeletionStart() time.Time {
	if t.Parent == nil {
		return t.Pool.Deleted
	}
	return Earliest(t.Pool.Deleted, t.Parent.Deleted)
}

// JoinedSince reports whether a machine has come and joined since a time. What has failed
// since then does not keep machines from joining.
func (t *Tree) JoinedSince(since time.Time) bool {
	if since.IsZero() {
		return false
	}
	for _, m := range t.Machines {
		healthy := m.HasNode() && !m.Condition("NodeHealthy").Open()
		if healthy && m.Created.After(since) {
			return true
		}
	}
	return false
}

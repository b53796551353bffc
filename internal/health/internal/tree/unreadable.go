package tree

import (
	"fmt"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/poolspec"
)

// maxNotes limits the output for a dump in which every object has the same defect.
const maxNotes = 3

// CounterFields are the numbers in the status of a pool.
var CounterFields = []string{"replicas", "readyReplicas", "availableReplicas", "updatedReplicas", "upToDateReplicas", "observedGeneration"}

// UnreadableFields returns a note for each field of the pool's objects that has the wrong type.
func (t *Tree) UnreadableFields() []string {
	objects := t.Pool.WithProviderObjects()
	for _, m := range t.Machines {
		objects = append(objects, m.WithProviderObjects()...)
	}
	objects = append(objects, t.PoolLevelObjects...)
	objects = append(objects, DistinctNonNil(t.Cluster, t.ParentCluster)...)

	var notes []string
	seen := make(map[*Object]bool, len(objects))
	for _, o := range objects {
		if !seen[o] {
			seen[o] = true
			notes = append(notes, o.unreadableFields()...)
		}
	}
	return notes[:min(len(notes), maxNotes)]
}

func (o *Object) unreadableFields() []string {
	f := fieldCheck{object: o}
	status := o.Find("status")
	f.noteIfUnreadable(status.IsMap(), status, "a map, and was ignored")

	if o.HasStatus() {
		f.number(poolspec.SizeOf(o.Object).Replicas)
		newer := status.Find("v1beta2")
		for _, field := range CounterFields {
			f.number(status.Find(field))
			f.number(newer.Find(field))
		}
	}

	list := status.Find("conditions")
	f.noteIfUnreadable(list.IsList(), list, "a list, and was ignored")

	if o.CreatedAt.IsZero() {
		f.timestamp(o.Find("metadata", "creationTimestamp"))
	}
	if o.Deleting {
		f.timestamp(o.Find("metadata", "deletionTimestamp"))
	}
	for _, v := range status.Find("deletion").Fields() {
		f.timestamp(v)
	}

	for _, c := range o.conditions {
		f.condition(c)
	}
	return f.notes
}

type fieldCheck struct {
	object *Object
	notes  []string
}

func (f *fieldCheck) noteIfUnreadable(readable bool, v model.Value, wanted string) {
	if !readable && v.Exists() {
		f.notes = append(f.notes, fmt.Sprintf("%s %s: %s is not %s", f.object.Kind, f.object.Name, v.Path(), wanted))
	}
}

func (f *fieldCheck) number(v model.Value) {
	_, readable := v.Int()
	f.noteIfUnreadable(readable, v, "a number, and was ignored")
}

func (f *fieldCheck) timestamp(v model.Value) {
	f.noteIfUnreadable(!v.Time().IsZero(), v, "an RFC 3339 time, so explain cannot tell whether a step is within its time limit")
}

func (f *fieldCheck) condition(c Condition) {
	if c.Changed.IsZero() {
		f.timestamp(c.Value.Find("lastTransitionTime"))
	}

	switch c.Status {
	case "True", "False", "Unknown", "":
	default:
		f.noteIfUnreadable(false, c.Value.Find("status"), "True, False or Unknown, and counts as Unknown")
	}
}

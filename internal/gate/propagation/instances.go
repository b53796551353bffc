package propagation

import (
	"slices"
	"time"

	"github.com/rollout-pin/kubectl-rollout-pin/checks"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/pools"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/conditions"
)

// The instance group behind a MachinePool, such as an AWSMachinePool, is replaced by the cloud.
// Most providers record neither the generation that they have seen nor the progress, and the
// pool looks healthy between two instances. Only the list of instances shows what happens.
const (
	// providerTime is how long a provider gets to begin after an edit.
	providerTime = 2 * time.Minute
	// instanceTime is how long it gets for each further instance.
	instanceTime = 10 * time.Minute
)

// refresh follows the instances of a group since an edit.
type refresh struct {
	// written is the server's time of the edit, and edited the same by our clock at the latest.
	written, edited time.Time
	// original are the instances at the first reading, and last those at the latest.
	original, last []string
	changed        time.Time
}

// groupOf names the instance group of a MachinePool. Other pools have none.
func groupOf(p Pool) checks.Reference {
	if p.GroupKind() != pools.MachinePoolKind {
		return checks.Reference{}
	}
	return referenceIn(p.Namespace, p.Get("spec", "template", "spec", "infrastructureRef"))
}

// instanceGroup follows an edit of the instance group of a pool.
func (t *trace) instanceGroup(p Pool) Delay {
	group := t.find(groupOf(p))
	switch {
	case group == nil:
		return Delay{}
	case reportsGeneration(group):
		return unseen(group)
	case generation(group) <= 1:
		return Delay{}
	}
	instances := lists.Set(lists.Map(group.Get("spec", "providerIDList").Items(), checks.Value.Text))
	r := t.refreshes[group.Reference()]
	if written := groupEdited(group); r == nil || !r.written.Equal(written) {
		r = &refresh{written: written, edited: slices.MinFunc([]time.Time{written, t.Now}, time.Time.Compare), original: instances, last: instances}
		t.refreshes[group.Reference()] = r
	}
	// A change long after the edit is an autoscaler's or a repair.
	if !slices.Equal(instances, r.last) && t.Now.Sub(slices.MaxFunc([]time.Time{r.edited, r.changed}, time.Time.Compare)) < instanceTime {
		r.changed = t.Now
	}
	r.last = instances

	old := len(lists.Filter(instances, func(id string) bool { return slices.Contains(r.original, id) }))
	replacing := old < len(r.original) && old < len(instances)
	switch {
	case replacing && old == 0:
		return Delay{}
	case replacing && t.Now.Sub(r.changed) < instanceTime:
		d := hold(instanceTime, group, "%d of %d instances are from before its edit; the provider gets %s for the next", old, len(instances), instanceTime)
		d.Stage = Underway
		return d
	case t.Now.Sub(r.edited) < providerTime:
		return hold(providerTime, group, "it was just edited; the provider gets %s to start replacing instances", providerTime)
	}
	return Delay{}
}

func reportsGeneration(o *checks.Object) bool {
	if o.Get("status", "observedGeneration").Exists() {
		return true
	}
	return slices.ContainsFunc(conditions.Of(o), func(c conditions.Condition) bool { return c.ObservedGeneration > 0 })
}

// groupEdited is when the spec was last written, except for the ids that the provider records there.
func groupEdited(group *checks.Object) time.Time {
	var at time.Time
	for _, entry := range group.Get("metadata", "managedFields").Items() {
		for field := range entry.Get("fieldsV1", "f:spec").Fields() {
			recorded := field == "." || field == "f:providerID" || field == "f:providerIDList"
			if written := entry.Get("time").Time(); !recorded && written.After(at) {
				at = written
			}
		}
	}
	return at
}

package propagation

import (
	"fmt"
	"slices"
	"time"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/pools"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/conditions"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// The instance group behind a MachinePool, such as an AWSMachinePool, is replaced by the cloud.
// Most providers record neither the generation that they have seen nor the progress, and the
// pool looks healthy between two instances. Only the list of instances shows what happens.
const (
	// providerTime is how long a provider gets to begin after an edit.
	providerTime = 2 * time.Minute
	// instanceTime is how long it gets for each further instance.
	instanceTime = 10 * time.Minute
	// shortestPatience allows for the delay of a reading.
	shortestPatience = 10 * time.Second
)

// refresh follows the instances of a group since an edit.
type refresh struct {
	// written is the server's time of the edit, and edited the same by our clock at the latest.
	written, edited time.Time
	// original are the instances at the first reading, and last those at the latest.
	original, last []string
	// joinedLate is true if the instances changed between the edit and the first reading. Then
	// any of the original ones may be new already.
	joinedLate bool
	// changed is when the instances last did, zero if they have not since the edit.
	changed time.Time
	// added is when a new instance was last seen to appear, and pace the longest time between two.
	added time.Time
	pace  time.Duration
}

func newRefresh(group *model.Object, instances []string, now time.Time) *refresh {
	r := &refresh{written: groupEdited(group), original: instances, last: instances}
	r.edited = earlier(r.written, now)
	return r
}

// joinRefresh starts to follow a group whose last edit was before the first reading.
func (t *trace) joinRefresh(group *model.Object, instances []string) *refresh {
	r := newRefresh(group, instances, t.Now)

	// A change after the longest possible refresh is an autoscaler's or a repair.
	listed := instancesListed(group)
	longest := providerTime + time.Duration(len(instances))*instanceTime
	if !listed.IsZero() && !listed.Before(r.written) && listed.Sub(r.written) < longest {
		r.joinedLate = true
		r.changed = earlier(listed, t.Now)
		return r
	}

	// No hold will tell that this is assumed.
	if age := t.Now.Sub(r.edited); age >= providerTime && age < instanceTime {
		t.Notes = append(t.Notes, fmt.Sprintf("%s %s/%s: no instance was replaced within %s of its edit, so it is assumed that none will be",
			group.Kind, group.Namespace, group.Name, providerTime))
	}
	return r
}

func earlier(a, b time.Time) time.Time {
	if b.Before(a) {
		return b
	}
	return a
}

// see takes in the instances of a reading.
func (r *refresh) see(instances []string, now time.Time) {
	previous := r.last
	r.last = instances
	// A change long after the edit is an autoscaler's or a repair.
	active := now.Sub(r.edited) < instanceTime || now.Sub(r.changed) < instanceTime
	if !active || slices.Equal(instances, previous) {
		return
	}
	r.changed = now

	if countIn(instances, previous) == len(instances) {
		return
	}
	if !r.added.IsZero() {
		r.pace = max(r.pace, now.Sub(r.added))
	}
	r.added = now
}

// countIn counts the instances that are among some others.
func countIn(instances, others []string) int {
	return len(lists.Filter(instances, func(id string) bool { return slices.Contains(others, id) }))
}

// patience is how long the provider gets to replace the next of so many original instances.
func (r *refresh) patience(left int) time.Duration {
	// After a late start, the last one is most likely the instance that was new by then.
	if r.joinedLate && left == 1 && r.pace > 0 {
		return min(max(2*r.pace, shortestPatience), instanceTime).Round(time.Second)
	}
	return instanceTime
}

// groupOf names the instance group of a MachinePool. Other pools have none.
func groupOf(p Pool) model.Reference {
	if p.GroupKind() != pools.MachinePoolKind {
		return model.Reference{}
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
	instances := lists.Set(lists.Map(group.Get("spec", "providerIDList").Items(), model.Value.Text))
	r := t.refreshes[group.Reference()]
	switch {
	case r == nil:
		r = t.joinRefresh(group, instances)
	case !r.written.Equal(groupEdited(group)):
		r = newRefresh(group, r.last, t.Now)
	}
	t.refreshes[group.Reference()] = r
	r.see(instances, t.Now)
	return t.refreshDelay(group, r)
}

func (t *trace) refreshDelay(group *model.Object, r *refresh) Delay {
	left := countIn(r.last, r.original)
	replacing := left < len(r.original) && left < len(r.last)
	if replacing && left == 0 {
		return Delay{}
	}
	if !replacing && t.Now.Sub(r.edited) < providerTime {
		return hold(providerTime, group, "it was just edited; the provider gets %s to start replacing instances", providerTime)
	}

	patience := r.patience(left)
	if !replacing && !r.joinedLate || t.Now.Sub(r.changed) >= patience {
		return Delay{}
	}
	d := hold(patience, group, "%d of %d instances are from before its edit; the provider gets %s for the next", left, len(r.last), patience)
	if r.joinedLate {
		d.Message = fmt.Sprintf("up to %d of %d instances may still be replaced; the provider gets %s for the next", left, len(r.last), patience)
		t.Notes = append(t.Notes, fmt.Sprintf("%s %s/%s: the ages of its instances are not known, because they changed between its edit and the start of this command",
			group.Kind, group.Namespace, group.Name))
	}
	d.Stage = Underway
	return d
}

// instancesListed is when the provider last wrote the ids of the instances, zero if that is not recorded.
func instancesListed(group *model.Object) time.Time {
	for _, entry := range group.Get("metadata", "managedFields").Items() {
		if entry.Get("fieldsV1", "f:spec", "f:providerIDList").Present() {
			return entry.Get("time").Time()
		}
	}
	return time.Time{}
}

func reportsGeneration(o *model.Object) bool {
	if o.Get("status", "observedGeneration").Exists() {
		return true
	}
	return slices.ContainsFunc(conditions.Of(o), func(c conditions.Condition) bool { return c.ObservedGeneration > 0 })
}

// groupEdited is when the spec was last written, except for the ids that the provider records there.
func groupEdited(group *model.Object) time.Time {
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

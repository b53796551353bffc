package propagation

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/conditions"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// The cloud replaces the instances of the group behind a MachinePool, such as an AWSMachinePool.
// Most providers record neither the observed generation nor the progress, and the pool looks
// healthy between two replacements. Only the list of instances shows what happens:
//
//	spec.providerIDList  Conclusion
//	a, b                 The group was just edited. The provider gets ProviderGracePeriod to begin.
//	b, c                 It is replacing instances, and gets InstanceTimeout for the next one.
//	c, d                 No original instance is left, so the edit has arrived.
const (
	// ProviderGracePeriod is how long a provider gets to begin after an edit.
	ProviderGracePeriod = 2 * time.Minute
	// InstanceTimeout is how long it gets for each further instance.
	InstanceTimeout = 10 * time.Minute
	// minInstanceTimeout allows for the interval between two polls.
	minInstanceTimeout = 10 * time.Second
)

// LongestRefresh is how long a provider may take to replace so many instances.
func LongestRefresh(instances int) time.Duration {
	return ProviderGracePeriod + time.Duration(instances)*InstanceTimeout
}

// instanceGroupDelay says why an edit of a pool's instance group is not finished.
func (t *poll) instanceGroupDelay(p Pool) Delay {
	group := t.find(InstanceGroupOf(p))
	switch {
	case group == nil:
		return Delay{}
	case reportsGeneration(group):
		return observedGenerationDelay(group)
	case wasNeverEdited(group), p.RolloutIsFollowed:
		return Delay{}
	}
	instances := lists.SortedUnique(lists.Map(group.Get("spec", "providerIDList").Items(), model.Value.Text))
	r := t.tracer.refreshes[group.Reference()]
	switch {
	case r == nil:
		r = t.refreshAtFirstPoll(group, instances)
	case !r.serverEditTime.Equal(groupEditedAt(group)): // it was edited again
		r = newRefresh(group, r.latest, t.input.Now)
	}
	t.tracer.refreshes[group.Reference()] = r
	r.observe(instances, t.input.Now)
	return t.refreshDelay(group, r)
}

// instanceRefresh tracks the replacement of a group's instances since an edit.
type instanceRefresh struct {
	// serverEditTime is the API server's time of the edit. editedAt is the same, but not after our own clock.
	serverEditTime, editedAt time.Time
	// original are the instances at the first poll, and latest those at the latest.
	original, latest []string
	// beganBeforeFirstPoll is true if the instances changed between the edit and the first poll. Then any of the
	// original ones may be new already.
	beganBeforeFirstPoll bool
	// changedAt is when the list of instances last changed, zero if it has not since the edit.
	changedAt time.Time
	// addedAt is when a new instance last appeared, and longestInterval the longest time between two.
	addedAt         time.Time
	longestInterval time.Duration
}

// refreshDelay returns a delay while the provider may still replace an instance, and otherwise the zero Delay.
func (t *poll) refreshDelay(group *model.Object, r *instanceRefresh) Delay {
	remaining := countIn(r.latest, r.original)
	lostOriginal, gainedNew := remaining < len(r.original), remaining < len(r.latest)
	replacing := lostOriginal && gainedNew // One without the other is only scaling.
	if replacing && remaining == 0 {
		return Delay{}
	}
	if !replacing && t.input.Now.Sub(r.editedAt) < ProviderGracePeriod {
		return newGracePeriodDelay(ProviderGracePeriod, group, "it was just edited; waiting up to %s for the provider to start replacing instances", ProviderGracePeriod)
	}

	timeout := r.nextInstanceTimeout(remaining)
	neverBegan := !replacing && !r.beganBeforeFirstPoll
	hasStopped := t.input.Now.Sub(r.changedAt) >= timeout
	if neverBegan || hasStopped {
		return Delay{}
	}
	d := newGracePeriodDelay(timeout, group, "%d of %d instances are from before the edit; waiting up to %s for the provider to replace the next instance", remaining, len(r.latest), timeout)
	if r.beganBeforeFirstPoll {
		d.Message = fmt.Sprintf("up to %d of %d instances may still be replaced; waiting up to %s for the provider to replace the next instance", remaining, len(r.latest), timeout)
		t.result.Notes = append(t.result.Notes, fmt.Sprintf("%s %s/%s: it is unknown which instances are older than the edit, because the instances changed between the edit and the start of this command",
			group.Kind, group.Namespace, group.Name))
	}
	d.Stage = Underway
	return d
}

func newRefresh(group *model.Object, instances []string, now time.Time) *instanceRefresh {
	r := &instanceRefresh{serverEditTime: groupEditedAt(group), original: instances, latest: instances}
	r.editedAt = earlier(r.serverEditTime, now)
	return r
}

// refreshAtFirstPoll starts to track a group whose last edit was before the first poll.
func (t *poll) refreshAtFirstPoll(group *model.Object, instances []string) *instanceRefresh {
	r := newRefresh(group, instances, t.input.Now)

	// A change after the longest possible refresh comes from an autoscaler or a repair.
	listChangedAt := InstancesListedAt(group)
	changedSinceEdit := !listChangedAt.IsZero() && !listChangedAt.Before(r.serverEditTime)
	if changedSinceEdit && listChangedAt.Sub(r.serverEditTime) < LongestRefresh(len(instances)) {
		r.beganBeforeFirstPoll = true
		r.changedAt = earlier(listChangedAt, t.input.Now)
		return r
	}

	// The grace period is already over, so no delay will mention this assumption.
	if age := t.input.Now.Sub(r.editedAt); age >= ProviderGracePeriod && age < InstanceTimeout {
		t.result.Notes = append(t.result.Notes, fmt.Sprintf("%s %s/%s: no instance was replaced within %s of its edit, so it is assumed that none will be",
			group.Kind, group.Namespace, group.Name, ProviderGracePeriod))
	}
	return r
}

func earlier(a, b time.Time) time.Time {
	if b.Before(a) {
		return b
	}
	return a
}

// observe records the instances of one poll, and measures how fast the provider adds new ones.
func (r *instanceRefresh) observe(instances []string, now time.Time) {
	previous := r.latest
	r.latest = instances
	// A change long after the edit comes from an autoscaler or a repair.
	active := now.Sub(r.editedAt) < InstanceTimeout || now.Sub(r.changedAt) < InstanceTimeout
	if !active || slices.Equal(instances, previous) {
		return
	}
	r.changedAt = now

	if countIn(instances, previous) == len(instances) {
		return // Instances were only removed.
	}
	if !r.addedAt.IsZero() {
		r.longestInterval = max(r.longestInterval, now.Sub(r.addedAt))
	}
	r.addedAt = now
}

func countIn(instances, others []string) int {
	return len(lists.Filter(instances, func(id string) bool { return slices.Contains(others, id) }))
}

// nextInstanceTimeout is how long the provider gets to replace the next of the remaining original instances.
func (r *instanceRefresh) nextInstanceTimeout(remaining int) time.Duration {
	// One instance of the first poll was most likely new already, and will stay. So wait only briefly for the last.
	if r.beganBeforeFirstPoll && remaining == 1 && r.longestInterval > 0 {
		return min(max(2*r.longestInterval, minInstanceTimeout), InstanceTimeout).Round(time.Second)
	}
	return InstanceTimeout
}

// InstanceGroupOf names the instance group of a MachinePool. Other pools have none.
func InstanceGroupOf(p Pool) model.Reference {
	if p.GroupKind() != model.MachinePoolKind {
		return model.Reference{}
	}
	return referenceIn(p.Namespace, p.Get("spec", "template", "spec", "infrastructureRef"))
}

// InstancesListedAt is when the provider last wrote the ids of the instances, zero if that is not recorded.
func InstancesListedAt(group *model.Object) time.Time {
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

// isProviderEntry reports whether an entry of managedFields is that of the provider. Beside the instances, it may own
// fields that the provider has filled in, such as awsLaunchTemplate.marketType, and each new list renews its time.
func isProviderEntry(entry model.Value) bool {
	// Somebody who applies an exported manifest owns the list too, until the provider changes it.
	isUser := entry.Get("operation").Text() == "Apply" || strings.HasPrefix(entry.Get("manager").Text(), "kubectl")
	return !isUser && entry.Get("fieldsV1", "f:spec", "f:providerIDList").Present()
}

// groupEditedAt is when the spec was last written, except for what the provider records there.
func groupEditedAt(group *model.Object) time.Time {
	var at time.Time
	for _, entry := range group.Get("metadata", "managedFields").Items() {
		if isProviderEntry(entry) {
			continue
		}
		for field := range entry.Get("fieldsV1", "f:spec").Fields() {
			setByProvider := field == "." || field == "f:providerID" || field == "f:providerIDList"
			if written := entry.Get("time").Time(); !setByProvider && written.After(at) {
				at = written
			}
		}
	}
	return at
}

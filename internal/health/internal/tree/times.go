package tree

import (
	"cmp"
	"slices"
	"time"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/conditions"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/timestamps"
)

// LastActivity returns the latest recorded change of the objects, which may be nil.
func LastActivity(objects ...*Object) time.Time {
	var last time.Time
	for _, o := range objects {
		if o == nil {
			continue
		}

		last = timestamps.Latest(last, o.CreatedAt, o.DeletedAt, o.EditedAt(), o.WatchSawProgressAt)
		for _, c := range o.conditions {
			// A failure's time is renewed at each retry, which is not progress.
			if c.Changed.After(last) && !conditions.IsFailure(c) {
				last = c.Changed
			}
		}
	}
	return last
}

// Timeout reads a duration in either API version: spec.GROUP.NAMESeconds or spec.NAME.
func Timeout(spec model.Value, group, name string) time.Duration {
	seconds, _ := spec.Find(group, name+"Seconds").Int()
	older, _ := time.ParseDuration(spec.Find(name).Text())
	return max(time.Duration(seconds)*time.Second, older)
}

// SpecWrittenAt is when the pool got its present spec, zero if that is not recorded.
func (t *Tree) SpecWrittenAt() time.Time {
	written := timestamps.Latest(t.Pool.EditedAt(), t.Pool.WatchSawProgressAt)
	if t.neverEdited() {
		return timestamps.Latest(written, t.Pool.CreatedAt)
	}
	return written
}

func (t *Tree) neverEdited() bool {
	generation := t.Pool.Generation()
	if generation == 1 || t.Manager != ManagedByProvider {
		return generation == 1
	}

	// The MachinePool controller itself writes dataSecretName and providerIDList, and each raises the generation.
	generationWithoutEdits := 1
	bootstrap := t.MachineSpec().Find("bootstrap")
	if bootstrap.Find("configRef").Exists() && bootstrap.Find("dataSecretName").Text() != "" {
		generationWithoutEdits++
	}
	if len(t.Pool.Find("spec", "providerIDList").Items()) > 0 {
		generationWithoutEdits++
	}
	return generation == generationWithoutEdits
}

// DeletionStart is when the pool or its parent was deleted.
func (t *Tree) DeletionStart() time.Time {
	if t.ParentCluster == nil {
		return t.Pool.DeletedAt
	}
	return timestamps.Earliest(t.Pool.DeletedAt, t.ParentCluster.DeletedAt)
}

// MachineJoinedSince reports whether a machine created after the time has a healthy Node. If so, a
// failure that began at that time does not keep machines from joining.
func (t *Tree) MachineJoinedSince(since time.Time) bool {
	if since.IsZero() {
		return false
	}
	for _, m := range t.Machines {
		healthy := m.HasNode() && !conditions.IsAbnormal(m.Condition("NodeHealthy"))
		if healthy && m.CreatedAt.After(since) {
			return true
		}
	}
	return false
}

// defaultStartupTimeout is the node startup timeout of a MachineHealthCheck that sets none.
const defaultStartupTimeout = 10 * time.Minute

// StartupTimeout returns the health check that gives a Machine the least time to get its Node, or nil.
func (t *Tree) StartupTimeout(m *Object) (check *Object, timeout time.Duration) {
	for _, candidate := range t.HealthChecksOf(m) {
		limit := cmp.Or(Timeout(candidate.Find("spec"), "checks", "nodeStartupTimeout"), defaultStartupTimeout)
		if check == nil || limit < timeout {
			check, timeout = candidate, limit
		}
	}
	return check, timeout
}

// HealthCheckTimeout returns how long a health check may wait before it replaces a Machine without a working Node.
// isChecked is false if no health check of the input selects the Machine.
func (t *Tree) HealthCheckTimeout(m *Object) (timeout time.Duration, isChecked bool) {
	if !m.HasJoined() {
		check, startup := t.StartupTimeout(m)
		return startup, check != nil
	}

	checks := t.HealthChecksOf(m)
	for _, check := range checks {
		inV1beta2, inV1beta1 := check.Find("spec", "checks", "unhealthyNodeConditions"), check.Find("spec", "unhealthyConditions")
		for _, c := range slices.Concat(inV1beta2.Items(), inV1beta1.Items()) {
			seconds, _ := c.Find("timeoutSeconds").Int()
			older, _ := time.ParseDuration(c.Find("timeout").Text())
			if c.Find("type").Text() == "Ready" {
				timeout = max(timeout, time.Duration(seconds)*time.Second, older)
			}
		}
	}
	return timeout, len(checks) > 0
}

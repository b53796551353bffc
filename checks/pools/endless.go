package pools

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"k8s.io/utils/ptr"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/health"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/conditions"
)

var endless = model.Rule[*Pool]{Meta: model.Meta{
	ID: "rollout/endless", Severity: model.Warning,
	Title: "The rollout will not end: new machines are already out of date",
	Why: "The pool's controller created a Machine or MachineSet from the current spec, but the new object already differs from that spec. " +
		"Usually a mutating webhook, a default value or the machine image changes a field that the controller compares. " +
		"Every replacement is then out of date too, so the controller keeps replacing machines.",
	Fix:    endlessFix,
	Source: "Cluster API's own comparison, with creation times and managedFields",
	Fails:  example(sampleControlPlane, "generation: 2}", "generation: 1}", "2026-03-01T08", "2026-09-20T10", "upToDateReplicas: 1", "upToDateReplicas: 0", "{certificatesDir: /etc/pki}}", "{certificatesDir: /pki}}"),
	Passes: example(sampleControlPlane),
}, Check: func(p *Pool, out *model.Sink) {
	for _, problem := range p.health.Ruled(health.UpdateMachines) { // the faults from endlessFaults
		out.Report(p.health.Finding(problem, problem.Message))
	}
}}

const endlessFix = "Pause the pool to stop the replacements. Then set the differing field in the pool's spec to the value that new machines get, or stop the webhook or controller that changes the field."

// endlessFaults returns a fault if even the newest Machine or MachineSet is out of date. In the example
// above, the spec asks for certificatesDir /etc/pki and was never edited, yet a new Machine has /pki.
// The health assessment takes the fault, marks the pool as Stuck, and hands it to the rule.
func (p *Pool) endlessFaults() []health.Fault {
	newest := p.comparison.outdatedNewestObject
	causeIndex := slices.IndexFunc(p.Why, isUnexpectedOnNewMachine)
	if newest == nil || causeIndex < 0 {
		return nil
	}
	if !p.createdByThisRollout(newest) || isUpdatingInPlace(newest) {
		return nil
	}
	if p.isPoolOrClusterDeleting() || !isStatusCurrent(p.Object) {
		return nil
	}

	path := p.Why[causeIndex].Path
	message, isEndless := p.describeEndlessRollout(newest, path)
	if !isEndless {
		return nil
	}
	c := health.Condition{Reason: "EndlessRollout", Message: message, Value: fieldAt(p.Object, path)}
	return []health.Fault{{Step: health.UpdateMachines, Object: p.Object, Condition: c, Remedy: endlessFix}}
}

// isUnexpectedOnNewMachine is false for the causes of a rollout that can apply to a correctly created
// machine: a date that has passed, and an upgrade that is still only in the Cluster's topology.
func isUnexpectedOnNewMachine(c Cause) bool {
	return !isScheduledRolloutField(c.Path) && !strings.HasPrefix(c.Path, "spec.topology")
}

// describeEndlessRollout rules out the harmless explanation, which is that the user edited the spec
// again after newest was created. path is the field in which newest differs.
func (p *Pool) describeEndlessRollout(newest *model.Object, path string) (message string, isEndless bool) {
	name := newest.Kind + "/" + newest.Name
	generation, _ := p.Object.Get("metadata", "generation").Int()
	neverEdited := generation == 1
	editedAt := conditions.FieldEditedAt(p.Object, "spec")
	editTimeKnown := !editedAt.IsZero()
	// The minute covers a controller that acted on a cached copy of the previous spec.
	createdAfterEdit := editTimeKnown && createdAt(newest).Sub(editedAt) > time.Minute
	switch {
	case neverEdited, createdAfterEdit:
		return fmt.Sprintf("the rollout will not end: %s was created after the last change to the spec and is already out of date (%s)", name, path), true
	case !editTimeKnown && p.replacedAllWithoutProgress():
		return fmt.Sprintf("the rollout will not end, unless the spec has just changed again: %s was created during this rollout and is already out of date (%s); add --show-managed-fields to kubectl get to see when the spec changed", name, path), true
	}
	return "", false
}

// createdByThisRollout reports whether o was created during the current rollout. An older machine can
// become outdated without an edit, as after an upgrade of the controllers, and its replacement will
// match.
func (p *Pool) createdByThisRollout(o *model.Object) bool {
	if began := p.rolloutBegan(); !began.IsZero() {
		return began.Sub(createdAt(o)) < firstConditionsDelay
	}
	// Without a recorded start, any recent object counts.
	return !p.timer.Reached(createdAt(o).Add(maxGapInRollout))
}

// isScheduledRolloutField reports whether a field makes machines outdated as time passes, without an edit.
func isScheduledRolloutField(path string) bool {
	return strings.HasPrefix(path, "spec.rollout") || path == "spec.upgradeAfter"
}

// replacedAllWithoutProgress reports whether the current rollout has already created a full set of
// machines, none of which is up to date.
func (p *Pool) replacedAllWithoutProgress() bool {
	began := p.rolloutBegan()
	if began.IsZero() || p.outdatedCount() != p.comparison.totalMachines {
		return false
	}

	created := countWhere(p.machines, func(m *model.Object) bool { return createdAt(m).After(began) })
	return created >= max(1, ptr.Deref(p.Rollout.Desired, 0))
}

// rolloutBegan is when the controller first found outdated machines, zero if not recorded.
func (p *Pool) rolloutBegan() time.Time {
	for _, c := range conditions.Of(p.Object) {
		rollingOut := c.Type == "RollingOut" && c.True()
		outdated := c.Type == "MachinesSpecUpToDate" && c.False()
		if rollingOut || outdated {
			return c.Changed
		}
	}
	return time.Time{}
}

// firstConditionsDelay is how long after its creation an object may still get its first conditions.
const firstConditionsDelay = 10 * time.Minute

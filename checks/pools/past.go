package pools

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/engine"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/conditions"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wellknown"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/plural"
)

// Past is the rollout history of a pool. Cluster API keeps none, so it is reconstructed from the
// objects that still exist.
type Past struct {
	// Rollouts are sorted, the oldest first.
	Rollouts []Event `json:"rollouts"`
	// Gaps describe what could not be reconstructed.
	Gaps []string `json:"gaps"`
}

// Event is one rollout. Times are RFC 3339, "" when not recorded.
type Event struct {
	At string `json:"at,omitempty"`
	// Until is when it ended.
	Until string `json:"until,omitempty"`
	// LastMachine is when its newest machine was created, which may have been for scaling or
	// remediation.
	LastMachine string `json:"lastMachine,omitempty"`
	// Running is true if the rollout is still in progress.
	Running bool `json:"running,omitempty"`
	// Object is the MachineSet, or the first Machine, that the rollout created.
	Object string `json:"object"`
	// Machines is how many of its machines are still there.
	Machines int `json:"machines"`
	// Why lists what changed, if the previous revision still exists.
	Why []Cause `json:"why"`
}

// machineGroup is the machines of one rollout. object is their MachineSet or the first of them.
type machineGroup struct {
	object   *model.Object
	revision int
	machines []*model.Object
	count    int
}

// compareFunc returns what changed between the objects of two consecutive machineGroups.
type compareFunc func(before, after *model.Object) ([]engine.Difference, error)

// Past reads the rollouts of an explained pool.
func (p *Pool) Past() Past {
	var out Past
	switch {
	case p.Object.GroupKind() == MachineDeploymentKind:
		out = PastOf(p.Object, p.machineSets, p.machines)
	case len(p.machines) == 0:
		return Past{Rollouts: []Event{}, Gaps: []string{"the pool's rollouts, because the input has no Machines"}}
	default:
		compareMachines := func(before, after *model.Object) ([]engine.Difference, error) {
			return p.originDifferences(before, after), nil
		}
		out = pastFromGroups(p.Object, p.groupMachinesByRollout(), compareMachines)
	}

	if len(out.Rollouts) == 0 || p.outdatedCount() == 0 {
		return out
	}

	last := &out.Rollouts[len(out.Rollouts)-1]
	if last.Until == "" && p.isCurrentRollout(*last) {
		last.Running = true // for releases without the RollingOut condition
	}
	return out
}

// isCurrentRollout reports whether a rollout created the machines that the pool's spec requests now.
func (p *Pool) isCurrentRollout(e Event) bool {
	if p.Object.GroupKind() == MachineDeploymentKind {
		return p.rolloutStarted
	}
	return slices.ContainsFunc(p.machines, func(m *model.Object) bool { return p.upToDate[m] && e.Object == m.Kind+"/"+m.Name })
}

// PastOf reconstructs the rollouts of a MachineDeployment from its MachineSets and Machines.
func PastOf(owner *model.Object, sets, machines []*model.Object) Past {
	if len(sets) == 0 {
		return Past{Rollouts: []Event{}, Gaps: []string{"the pool's rollouts, because the input has no MachineSets"}}
	}

	var groups []machineGroup
	for _, set := range sets {
		g := machineGroup{object: set, revision: revisionOf(set), count: reportedReplicas(set)}
		for _, m := range machines {
			if _, name := ownerOf(m); name == set.Name {
				g.machines = append(g.machines, m)
			}
		}
		groups = append(groups, g)
	}

	slices.SortStableFunc(groups, func(a, b machineGroup) int {
		return cmp.Or(cmp.Compare(a.revision, b.revision), createdAt(a.object).Compare(createdAt(b.object)))
	})
	return pastFromGroups(owner, groups, compareMachineSets)
}

func compareMachineSets(before, after *model.Object) ([]engine.Difference, error) {
	from, err := comparisonData(before)
	if err != nil {
		return nil, err
	}
	to, err := comparisonData(after)
	if err != nil {
		return nil, err
	}
	return engine.SetDifferences(from, to)
}

// pastFromGroups turns each group, oldest first, into an Event.
func pastFromGroups(owner *model.Object, groups []machineGroup, compare compareFunc) Past {
	out := Past{Rollouts: []Event{}, Gaps: []string{}}
	for i, g := range groups {
		e := Event{Object: g.object.Kind + "/" + g.object.Name, Machines: g.count, Why: []Cause{}, LastMachine: formatTime(newestCreationTime(g.machines))}
		began := createdAt(g.object)
		if i == 0 {
			out.Gaps = append(out.Gaps, gapsBefore(g)...)
		} else {
			previous := groups[i-1]
			if missing := g.revision - previous.revision - 1; missing > 0 {
				out.Gaps = append(out.Gaps, fmt.Sprintf("%s between revision %d and %d: their MachineSets were deleted", plural.Count(missing, "rollout"), previous.revision, g.revision))
			}
			if began.Before(createdAt(previous.object)) { // a rollback reused the MachineSet
				out.Gaps = append(out.Gaps, fmt.Sprintf("when %s was reused: it was created at %s for an earlier revision", e.Object, formatTime(began)))
				began = time.Time{}
			}
			if isKnownToFollow(g, previous) {
				e.Why = rolloutCauses(owner, previous, g, compare)
			} else {
				out.Gaps = append(out.Gaps, "whether "+e.Object+" or "+previous.object.Kind+"/"+previous.object.Name+" was created first")
			}
		}

		e.At = formatTime(began)
		out.Rollouts = append(out.Rollouts, e)
	}

	if len(out.Rollouts) > 0 {
		out.Rollouts[len(out.Rollouts)-1].setEnd(owner)
	}
	return out
}

func isKnownToFollow(g, previous machineGroup) bool {
	return g.revision > previous.revision || createdAt(g.object).After(createdAt(previous.object))
}

// gapsBefore describes the history that is lost before the oldest group.
func gapsBefore(first machineGroup) []string {
	switch {
	case first.revision == 0 && createdAt(first.object).IsZero():
		return []string{"when the pool last rolled: the input has no timestamps or revisions"}
	case first.revision == 0:
		return []string{"rollouts before " + formatTime(createdAt(first.object)) + ", and the cause of the first one listed: the older machines were deleted"}
	case first.revision == 1:
		return nil
	}
	return []string{fmt.Sprintf("%s before revision %d, and the cause of that revision: Cluster API deletes old MachineSets", plural.Count(first.revision-1, "rollout"), first.revision)}
}

// rolloutCauses returns the differences between two groups. It names a field's editor only if the edit
// was made between their creation.
func rolloutCauses(owner *model.Object, previous, g machineGroup, compare compareFunc) []Cause {
	differences, err := compare(previous.object, g.object)
	if err != nil {
		return []Cause{}
	}

	after := fieldAt(owner, "spec.rollout.after").Time()
	scheduledBetween := after.After(createdAt(previous.object)) && !after.After(createdAt(g.object))
	if len(differences) == 0 && scheduledBetween {
		differences = []engine.Difference{{Path: "spec.rollout.after", To: formatTime(after)}}
	}

	out := []Cause{}
	for _, d := range differences {
		c := Cause{Cause: rollout.Cause{Path: d.Path, From: d.From, To: d.To}, By: lastEditor(owner, d.Path)}
		if c.By != nil && !editedBetween(c.By, previous, g) {
			c.By = nil
		}
		out = append(out, c)
	}
	return out
}

// editedBetween reports whether an edit was made between the creation of two groups, with a minute of
// tolerance.
func editedBetween(by *Editor, previous, next machineGroup) bool {
	at := parseTime(by.At)
	return !at.Before(createdAt(previous.object)) && !at.After(createdAt(next.object).Add(time.Minute))
}

// setEnd sets Running or Until of the newest rollout from the owner's RollingOut condition.
func (e *Event) setEnd(owner *model.Object) {
	c := conditions.Of(owner).Get("RollingOut")
	changedSinceStart := e.At != "" && c.Changed.After(parseTime(e.At))
	switch {
	case c.True():
		e.Running = true
	case c.False() && changedSinceStart:
		e.Until = formatTime(c.Changed)
	}
}

// maxGapInRollout is the longest time between two machines that count as one rollout, if nothing else
// shows it.
const maxGapInRollout = 24 * time.Hour

// groupMachinesByRollout groups Machines that have no MachineSet by their version, template and
// creation time.
func (p *Pool) groupMachinesByRollout() []machineGroup {
	machines := slices.Clone(p.machines)
	slices.SortStableFunc(machines, func(a, b *model.Object) int { return createdAt(a).Compare(createdAt(b)) })
	var out []machineGroup
	for _, m := range machines {
		if n := len(out) - 1; n >= 0 && p.belongsToGroup(m, out[n]) {
			out[n].machines = append(out[n].machines, m)
			out[n].count++
			continue
		}
		out = append(out, machineGroup{object: m, machines: []*model.Object{m}, count: 1})
	}
	return out
}

// belongsToGroup reports whether a Machine was made from the same spec, in the same rollout.
func (p *Pool) belongsToGroup(m *model.Object, group machineGroup) bool {
	sameOrigin := len(p.originDifferences(group.machines[0], m)) == 0
	return sameOrigin && createdAt(m).Sub(newestCreationTime(group.machines)) < maxGapInRollout
}

// originDifferences compares the version and infrastructure template of two Machines.
func (p *Pool) originDifferences(from, to *model.Object) []engine.Difference {
	out := engine.Differences("spec.version", from.Get("spec", "version").Text(), to.Get("spec", "version").Text())
	old := p.clonedFrom(from)
	wanted := p.clonedFrom(to)
	if old != "" && wanted != "" {
		out = append(out, engine.Differences("spec.machineTemplate.spec.infrastructureRef.name", old, wanted)...)
	}
	return out
}

// clonedFrom is the template of a Machine's infrastructure, "" when not known.
func (p *Pool) clonedFrom(m *model.Object) string {
	infra := p.resolveRef(m.Get("spec", "infrastructureRef"))
	if infra == nil {
		return ""
	}
	name, _ := infra.Annotation(wellknown.ClonedFromNameAnnotation)
	return name
}

func newestCreationTime(machines []*model.Object) time.Time {
	if m := newestObject(machines); m != nil {
		return createdAt(m)
	}
	return time.Time{}
}

// PastOfNodePool reads the rollouts of a NodePool from the MachineSets below its
// workload.
func PastOfNodePool(p *nodepool.Pool) Past {
	gap := ""
	switch {
	case p.UpgradeType != "Replace" || !p.Automated:
		gap = "the pool's rollouts: in-place upgrades and platforms without machines keep no history"
	case p.Workload == nil:
		gap = "the pool's rollouts, because the input has no " + p.WorkloadName()
	}

	if gap != "" {
		return Past{Rollouts: []Event{}, Gaps: []string{gap}}
	}

	sets := lists.Map(p.Revisions, func(r *nodepool.Workload) *model.Object { return r.Object })
	machines := lists.Map(p.Machines, func(m *nodepool.Machine) *model.Object { return m.Object })
	out := PastOf(p.Workload.Object, sets, machines)
	if n := len(out.Rollouts); n > 0 && p.Rollout.Active == nodepool.Yes {
		last := &out.Rollouts[n-1]
		last.Running = slices.ContainsFunc(p.Revisions, func(r *nodepool.Workload) bool {
			return r.Reference == p.Workload.Reference && last.Object == r.Object.Kind+"/"+r.Object.Name
		})
	}
	return out
}

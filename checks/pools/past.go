package pools

import (
	"cmp"
	"slices"
	"time"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/engine"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wellknown"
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

// Past reads the rollouts of an explained pool.
func (p *Pool) Past() Past {
	var out Past
	switch {
	case p.Object.GroupKind() == model.MachineDeploymentKind:
		out = PastOf(p.Object, p.machineSets, p.machines)
	case len(p.machines) == 0:
		return unknownPast("the pool's rollouts, because the input has no Machines")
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
	if p.Object.GroupKind() == model.MachineDeploymentKind {
		return p.comparison.rolloutStarted
	}
	return slices.ContainsFunc(p.machines, func(m *model.Object) bool { return p.comparison.upToDate[m] && e.Object == m.Kind+"/"+m.Name })
}

// PastOf reconstructs the rollouts of a MachineDeployment from its MachineSets and Machines.
func PastOf(owner *model.Object, sets, machines []*model.Object) Past {
	if len(sets) == 0 {
		return unknownPast("the pool's rollouts, because the input has no MachineSets")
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

func unknownPast(gap string) Past { return Past{Rollouts: []Event{}, Gaps: []string{gap}} }

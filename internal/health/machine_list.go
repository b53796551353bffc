package health

import (
	"cmp"
	"maps"
	"slices"
	"time"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/conditions"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// MachineState is one of a pool's Machines in a list of them.
type MachineState struct {
	Object *model.Object
	Rank   MachineRank
	// Health is Healthy, Progressing, Degraded or Unknown.
	Health Health
	// UpToDate is nil if that is unknown.
	UpToDate *bool
	// Version is what the machine runs, or "" if that is unknown.
	Version string
	// InPlace is true if its NodePool updates it without replacing it.
	InPlace bool
	// Step is a short name such as "draining", or "". Since is zero if the input does not date the step.
	Step  string
	Since time.Time
}

// MachineRank says how much a Machine matters to its pool's health.
type MachineRank int

// The ranks, the most important first.
const (
	MachineInCause MachineRank = iota
	MachineInStep
	MachineOutdated
	MachineAtRest
)

// ListMachines returns the pool's Machines by rank and name. It reuses the steps that Assess has found.
func ListMachines(r *Report) []MachineState {
	upToDate := r.upToDateByMachine()
	states := lists.Map(r.Machines, func(m *model.Object) MachineState {
		step, isInStep := r.machineSteps[m]
		state := MachineState{Object: m, Rank: MachineAtRest, UpToDate: upToDate[m], Step: step.name, Since: step.since}
		state.Version, state.InPlace = r.versionOf(m), r.Strategy == InPlace
		switch {
		case r.failedToUpdate(m):
			state.Rank = MachineInCause
			state.Step, state.Since = updateFailed, time.Time{}
		case step.isBlamed, slices.ContainsFunc(r.Assessment.Chain, func(l Link) bool { return l.Object == m }):
			state.Rank = MachineInCause
		case isInStep:
			state.Rank = MachineInStep
		case state.UpToDate != nil && !*state.UpToDate:
			state.Rank = MachineOutdated
		case state.UpToDate == nil && r.Strategy == InPlace && r.Assessment.Rolling: // Only its Node shows whether it has been updated.
			state.Rank = MachineOutdated
		}
		state.Health = r.healthOfMachine(state)
		return state
	})
	slices.SortFunc(states, func(a, b MachineState) int {
		return cmp.Or(cmp.Compare(a.Rank, b.Rank), cmp.Compare(a.Object.Name, b.Object.Name))
	})
	return states
}

// failedToUpdate reports whether the in-place upgrader has stopped at a Machine's Node. The Machine itself
// stays Running.
func (r *Report) failedToUpdate(m *model.Object) bool {
	failedNode := r.inPlaceUpdate.FailedNode
	return failedNode != "" && m.Find("status", "nodeRef", "name").Text() == failedNode
}

func (r *Report) versionOf(m *model.Object) string {
	inSpec := m.Find("spec", "version").Text()
	switch {
	case r.Strategy == InPlace:
		return r.inPlaceUpdate.Machines[m].Version
	case r.Pool.Kind == "NodePool": // Its version is an OpenShift release, which no kubelet reports.
		return inSpec
	}
	return cmp.Or(m.Find("status", "nodeInfo", "kubeletVersion").Text(), inSpec)
}

func (r *Report) healthOfMachine(m MachineState) Health {
	poolFails := r.Assessment.Health == Stuck || r.Assessment.Health == Degraded
	switch phase := m.Object.Find("status", "phase").Text(); {
	case poolFails && m.Rank == MachineInCause, r.machineSteps[m.Object].isOverdue, phase == "Failed", r.failedToUpdate(m.Object):
		return Degraded
	case m.Step == "" && phase == "Running":
		return Healthy
	case m.Step == "" && phase == "":
		return Unknown
	}
	return Progressing
}

// EditPending reports whether an edit of a NodePool has yet to reach its MachineDeployment. The count of
// up-to-date machines then describes the old spec.
func EditPending(r *Report) bool {
	return r.plan.EditPending || r.Assessment.Unseen && r.Pool.Kind == "NodePool"
}

// SetComparedMachines records for each Machine that the caller could compare with the pool's spec whether it
// matches. Input.Current cannot tell a user that, because it also has guesses, and all Machines of a MachinePool.
func SetComparedMachines(r *Report, upToDate map[*model.Object]bool) { r.comparedMachines = upToDate }

// upToDateByMachine has no entry for a Machine of which that is unknown.
func (r *Report) upToDateByMachine() map[*model.Object]*bool {
	answers := map[*model.Object]*bool{}
	if r.Strategy == InPlace {
		for m, state := range r.inPlaceUpdate.Machines {
			answers[m] = state.UpToDate
		}
		return answers
	}

	matching := 0
	for _, m := range r.Machines {
		if matches, isKnown := r.comparedMachines[m]; isKnown {
			answers[m] = &matches
			if matches && !conditions.IsDeleting(m) {
				matching++
			}
		}
	}

	// If the pool counts fewer, some of these differ in a way that their objects do not show.
	if counted := r.Assessment.Counts.UpToDate; counted != nil && *counted < matching {
		maps.DeleteFunc(answers, func(_ *model.Object, matches *bool) bool { return *matches })
	}
	// A Healthy pool counts all as up to date, so a Machine that seems to differ is in doubt too.
	if r.Assessment.Health == Healthy {
		maps.DeleteFunc(answers, func(_ *model.Object, matches *bool) bool { return !*matches })
	}
	return answers
}

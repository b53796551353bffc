package health

import (
	"slices"
	"time"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/poolspec"
)

// Estimate says how long a rollout will take if its recent pace holds. It is only shown to people, and
// decides nothing. The zero value is no estimate.
type Estimate struct {
	// Left is rounded. PerMachine is the mean time between two new Machines.
	Left, PerMachine time.Duration
	// Expires is when the next Machine is so late that the pace no longer holds.
	Expires time.Time
}

// HoldsAt reports whether there is an estimate that has not expired.
func (e Estimate) HoldsAt(now time.Time) bool { return e.Left > 0 && !now.After(e.Expires) }

const (
	minCycles = 5
	// maxCycleRatio limits the longest cycle in relation to the shortest. A hang or scaling exceeds it.
	maxCycleRatio = 3
	// cyclesUntilExpiry is how many of the longest cycles the oldest unfinished one may take.
	cyclesUntilExpiry = 2
)

// EstimateTimeLeft measures a rollout's pace by the creation times of its new Machines. If in doubt, it
// returns no estimate.
func EstimateTimeLeft(r *Report) Estimate {
	if !r.isReplacingMachines() || r.isHeldUp() || r.awaitsEdit() {
		return Estimate{}
	}
	counts := r.Assessment.Counts
	if counts.Desired == nil || counts.Total == nil || len(r.Machines) < *counts.Total {
		return Estimate{}
	}

	var created []time.Time
	upToDate := r.upToDateByMachine()
	for _, m := range r.Machines {
		if upToDate[m] == nil {
			return Estimate{}
		}
		if *upToDate[m] {
			created = append(created, m.Find("metadata", "creationTimestamp").Time())
		}
	}
	if slices.ContainsFunc(created, time.Time.IsZero) {
		return Estimate{}
	}
	slices.SortFunc(created, time.Time.Compare)

	strategy := poolspec.OwnStrategy(r.Pool)
	parallel := strategy.Surge(*counts.Desired) + strategy.Unavailable(*counts.Desired)
	return extrapolate(created, len(r.Machines)-len(created), parallel)
}

func (r *Report) isReplacingMachines() bool {
	isRolling := r.Assessment.Health == Progressing && r.plan.Stage == Running
	return isRolling && r.Manager != Provider && r.Strategy == Replace && r.plan.InPlace == 0
}

func (r *Report) isHeldUp() bool {
	return len(r.Blockers) > 0 || len(r.Holds) > 0 || r.Assessment.Underway != nil
}

// awaitsEdit reports whether an edit is on its way to the machines, so that the rollout may start again.
func (r *Report) awaitsEdit() bool {
	return EditPending(r) || r.Assessment.Unseen || r.Owed != nil || !r.InputEdited.IsZero() || r.plan.Version != ""
}

// extrapolate takes the sorted creation times of the new Machines. A cycle is the time that one replacement
// takes. If two run in parallel, it lasts from one creation to the second next:
//
//	created   10:00  10:01  10:06  10:08  10:12
//	cycles                  6m     7m     6m
func extrapolate(created []time.Time, outdated, parallel int) Estimate {
	wanted := max(minCycles, parallel+1)
	if outdated <= parallel || len(created) < wanted+parallel {
		return Estimate{}
	}

	var cycles []time.Duration
	var total time.Duration
	for i := len(created) - wanted; i < len(created); i++ {
		cycle := created[i].Sub(created[i-parallel])
		cycles = append(cycles, cycle)
		total += cycle
	}
	shortest, longest := slices.Min(cycles), slices.Max(cycles)
	if shortest == 0 || longest > maxCycleRatio*shortest {
		return Estimate{}
	}

	perMachine := total / time.Duration(wanted*parallel)
	return Estimate{
		Left:       roundTimeLeft(perMachine * time.Duration(outdated)),
		PerMachine: perMachine,
		Expires:    created[len(created)-parallel].Add(cyclesUntilExpiry * longest),
	}
}

func roundTimeLeft(left time.Duration) time.Duration {
	if left < 10*time.Minute {
		return max(left.Round(time.Minute), time.Minute)
	}
	return left.Round(5 * time.Minute)
}

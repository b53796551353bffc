package pool

import (
	"time"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/health"
)

// View is the content of the live view: the block that explain --watch and wait redraw on a terminal.
type View struct {
	// Headline replaces the count of the pools by health, unless it is empty. Notes follow it.
	Headline string
	Notes    []string
	Pools    []*Status
	// ReadAt is the time of the last successful poll, from which Pools are. Err is set if a later one failed.
	ReadAt time.Time
	Err    error
	// Stale is true if the server throttles a watch, so that some objects may be minutes old.
	Stale bool
}

// Live is what only the live view shows of a pool.
type Live struct {
	Machines []health.MachineState
	// Waiting describes the oldest unfinished step, such as a drain.
	Waiting  string
	TimeLeft health.Estimate
	// EditPending is true if the counts describe the pool as it was before its latest edit.
	EditPending bool
	// SecretState is the short name of the state of a NodePool's Secrets.
	SecretState string
}

// NewLive returns the details of a pool for the live view.
func NewLive(r *health.Report, secretState string) *Live {
	live := &Live{SecretState: secretState, EditPending: health.EditPending(r)}
	if r.Assessment.Health != health.Healthy {
		live.Machines = health.ListMachines(r)
		live.Waiting = r.Assessment.Wait.Sentence
		live.TimeLeft = health.EstimateTimeLeft(r)
	}
	return live
}

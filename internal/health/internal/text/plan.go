package text

import (
	"time"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/health/internal/steps"
)

// Plan is the caller's prediction of a pool's rollout. It only selects sentences, never the health.
type Plan struct {
	Stage Stage
	// EditPending is true if HyperShift has yet to pass an edit on to the MachineDeployment, whatever the Stage.
	EditPending bool
	// Replaced and InPlace count the machines that have yet to be replaced, or updated in place.
	// Both are 0 if that is not known.
	Replaced int
	InPlace  int
	// Version is one that a topology has yet to give the pool.
	Version string
	// Waits are what a Held rollout waits for. They suspend the pool only once no machine is changing.
	Waits []steps.Hold
	// Scheduled is the time of a future rollout, or zero. ScheduledBy names the field that requests it.
	Scheduled   time.Time
	ScheduledBy string
}

// Stage is how far a rollout is.
type Stage int

// The stages.
const (
	// StageUnknown means that the input lacks something that the comparison needs.
	StageUnknown Stage = iota
	NoRollout
	// Held waits by design.
	Held
	// AboutToBegin starts at the next reconcile.
	AboutToBegin
	Running
	// ByProvider is an update that the provider performs, and no Machine shows.
	ByProvider
)

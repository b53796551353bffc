package drain

import (
	"time"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/workloadcluster"
)

type (
	pod    = workloadcluster.Pod
	budget = workloadcluster.Budget
)

// NodeOutcome is what becomes of a Node after its drain.
type NodeOutcome int

// The outcomes.
const (
	// Replaced Nodes are deleted, and new ones with other names join.
	Replaced NodeOutcome = iota
	// Updated Nodes return, with their local volumes.
	Updated
	// Removed Nodes leave nothing in their place.
	Removed
)

// Plan describes the drains that a rollout or a scale-down causes in one pool, such as a MachineDeployment.
type Plan struct {
	Drainer
	Nodes   []*workloadcluster.Node
	Outcome NodeOutcome
	// KeptNodes is how many of the Nodes are not drained, as in a scale-down. Which ones is unknown.
	KeptNodes int
	// Edit describes the new Nodes. Growth is the change in the pool's size, and may be negative.
	Edit   NodeEdit
	Growth int
	// Surge and Unavailable are how far the pool may go above and below its size.
	Surge       int
	Unavailable int
	// Timeout limits the drain of each Node. Zero means no limit.
	Timeout time.Duration
	// AwaitsVolumes is true if a Machine then waits without a limit until its volumes are detached.
	AwaitsVolumes bool
	// Tentative is true if the drains may not happen at all.
	Tentative bool
}

// effectiveUnavailable returns maxUnavailable as the simulation uses it: without surge, at least one Node must go.
func (p *Plan) effectiveUnavailable() int {
	switch {
	case p.Outcome == Removed:
		return 0
	case p.Surge == 0:
		return max(1, p.Unavailable)
	}
	return p.Unavailable
}

// Change is all that happens to the Nodes of one cluster.
type Change struct {
	Plans     []Plan
	Additions []Addition
	// Now is the current time. The Nodes' last heartbeat replaces it, if there is one.
	Now time.Time
}

// Result is the forecast for one plan.
type Result struct {
	// Obstacles has one entry per cause, the blocking ones first.
	Obstacles []Obstacle
	// Unavailable is set instead if the input lacks something.
	Unavailable *workloadcluster.UnavailableError
}

package plan

import (
	"encoding/json"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// The targets of a step.
const (
	ControlPlane = "controlPlane"
	Workers      = "workers"
	Delete       = "delete"
)

// Step is one stage of a plan, which upgrades, creates or deletes the control plane or some pools.
type Step struct {
	// Target is ControlPlane, Workers or Delete.
	Target string
	// To is the version as it is written; empty for Delete.
	To string
	// Create is true when the objects are made rather than rolled.
	Create bool
	// Parallel is true if the step runs at the same time as the previous one.
	Parallel bool
	// MachineDeployments and MachinePools are batches of pool names. The batches of one kind run in
	// sequence, and the pools of a batch in parallel.
	MachineDeployments, MachinePools [][]string
}

// MarshalJSON writes both lists of batches for a step about pools, and neither for the control plane.
func (s Step) MarshalJSON() ([]byte, error) {
	type step struct {
		Target             string      `json:"target"`
		To                 string      `json:"to,omitempty"`
		Create             bool        `json:"create,omitempty"`
		Parallel           bool        `json:"parallel,omitempty"`
		MachineDeployments *[][]string `json:"machineDeployments,omitempty"`
		MachinePools       *[][]string `json:"machinePools,omitempty"`
	}
	out := step{Target: s.Target, To: s.To, Create: s.Create, Parallel: s.Parallel}
	if s.Target != ControlPlane {
		mds, mps := lists.NonNil(s.MachineDeployments), lists.NonNil(s.MachinePools)
		out.MachineDeployments, out.MachinePools = &mds, &mps
	}
	return json.Marshal(out)
}

// String is the step on one line for people, for example
// "workers to v1.32.1: md-0, then md-1 | mp-0".
func (s Step) String() string {
	var out strings.Builder
	if s.Parallel {
		out.WriteString("at the same time ")
	}
	if s.Create {
		out.WriteString("create ")
	}
	switch s.Target {
	case ControlPlane:
		out.WriteString("control plane")
	case Delete:
		out.WriteString("delete workers")
	default:
		out.WriteString("workers")
	}
	if s.To != "" {
		out.WriteString(" to " + s.To)
	}
	if batches := formatBatches(s.MachineDeployments, s.MachinePools); batches != "" {
		out.WriteString(": " + batches)
	}
	return out.String()
}

func formatBatches(kinds ...[][]string) string {
	var texts []string
	for _, batches := range kinds {
		if len(batches) > 0 {
			texts = append(texts, strings.Join(lists.Map(batches, func(batch []string) string { return strings.Join(batch, " + ") }), ", then "))
		}
	}
	return strings.Join(texts, " | ")
}

// allAtOnce is the concurrency without a limit.
const allAtOnce = 0

// poolStep returns a step for the included pools, in batches of at most concurrency pools of one kind.
func poolStep(target, to string, pools []Pool, concurrency int, include func(*Pool) bool) Step {
	queues := [...]batchQueue{MachineDeployment: {concurrency: concurrency}, MachinePool: {concurrency: concurrency}}
	for i := range pools {
		if p := &pools[i]; include(p) {
			queues[p.Lane].add(p)
		}
	}
	return Step{Target: target, To: to, MachineDeployments: queues[MachineDeployment].batches, MachinePools: queues[MachinePool].batches}
}

// batchQueue divides the pools of one kind into batches.
type batchQueue struct {
	batches [][]string
	// batchSize is the limit of the current batch. Manually replaced pools never free their slot, so it
	// is concurrency minus the earlier manualPools.
	concurrency, batchSize, manualPools int
}

func (q *batchQueue) add(p *Pool) {
	last := len(q.batches) - 1
	if last < 0 || (q.concurrency > 0 && len(q.batches[last]) >= q.batchSize) {
		q.batches = append(q.batches, nil)
		q.batchSize = q.concurrency - q.manualPools
		last++
	}
	q.batches[last] = append(q.batches[last], p.Name)
	if p.Manual {
		q.manualPools++
	}
}

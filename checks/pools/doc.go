// Package pools explains Cluster API's own pools: why the machines of a control plane,
// MachineDeployment or MachinePool are replaced or not, what blocks that, and what comes next.
//
// Cluster API's own code, which package engine wraps, decides what is up to date. If evidence is
// missing, the state is Undetermined and all possible states are listed.
//
// Find links each Pool with its objects, and Pool.Explain then works in stages:
//
//  1. It compares the machines with the spec (deployment.go, machinepool.go, controlplane.go). That
//     fills in the pool's comparison, its counts (Rollout) and the causes of its rollout (Why).
//  2. It looks for an upgrade that the Cluster's topology has yet to write to the pool, and for what
//     that upgrade waits (topology.go, wait_reasons.go).
//  3. Package health finds what is overdue or blocked (health_input.go).
//  4. It derives the State from all three (state.go), and runs the rules.
//
// The engine may be of another release than the controllers in the cluster, and may disagree with them.
// A managed control plane, such as that of EKS, has no Machines.
package pools

import (
	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/health"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

// State is the rollout state of a pool.
type State string

// The states, in the order in which they are looked for.
const (
	Deleting     State = "Deleting"
	Paused       State = "Paused"
	Blocked      State = "Blocked"
	Waiting      State = "Waiting"
	WillRoll     State = "WillRoll"
	RollingOut   State = "RollingOut"
	Scaling      State = "Scaling"
	Settled      State = "Settled"
	Undetermined State = "Undetermined"
)

// Explanation describes the rollout state of a pool. Its JSON form is part of reports.
type Explanation struct {
	Kind      string `json:"kind"`
	Namespace string `json:"namespace"`
	Name      string `json:"name"`
	Cluster   string `json:"cluster"`
	// Entry is the pool's name in the topology of its Cluster, "" outside of one.
	Entry string `json:"pool,omitempty"`
	// Context is the kubeconfig context of a live pool, "" for files.
	Context string `json:"context,omitempty"`
	State   State  `json:"state"`
	// Candidates are all states that the evidence admits, most likely first.
	Candidates []State `json:"candidates"`
	// Engine is the release of the built-in Cluster API code that compared the machines. Controllers
	// are those that run in the cluster, or nil if unknown.
	Engine      string       `json:"engine"`
	Controllers *Controllers `json:"controllers,omitempty"`

	Versions Versions `json:"versions"`
	Rollout  Progress `json:"rollout"`
	Why      []Cause  `json:"why"`
	// Applied says from where the pool was applied. It is nil if that is not recorded.
	Applied *Applied `json:"applied,omitempty"`
	// WaitingFor has the reasons for which the controller waits by design, such as ForHold.
	WaitingFor []string   `json:"waitingFor"`
	BlockedBy  []Block    `json:"blockedBy"`
	History    []Revision `json:"history"`
	Next       []string   `json:"next"`
}

// Versions are the desired and running Kubernetes versions of a pool.
type Versions struct {
	Wanted  string    `json:"wanted"`
	Running []Running `json:"running"`
}

// Running counts the machines of a version.
type Running struct {
	Version  string `json:"version"`
	Machines int    `json:"machines"`
}

// Progress says how far the machines are. Counts are nil when not known.
type Progress struct {
	// Active is whether machines are being replaced.
	Active nodepool.Answer `json:"active"`
	// Complete is whether the desired number of machines is up to date and available.
	Complete nodepool.Answer `json:"complete"`
	// How machines are replaced: Replace or OnDelete.
	How       string `json:"how"`
	Desired   *int   `json:"desired,omitempty"`
	UpToDate  *int   `json:"upToDate,omitempty"`
	Old       *int   `json:"old,omitempty"`
	Available *int   `json:"available,omitempty"`
}

// Cause is a field in which the desired spec differs from the newest outdated machines.
type Cause struct {
	rollout.Cause
	// By is who wrote the field last, nil when that is not recorded.
	By *Editor `json:"by,omitempty"`
	// AskedBy is who wrote the field in the Cluster's topology, from which it was copied to the pool.
	AskedBy *Editor `json:"askedBy,omitempty"`

	// title replaces Path in text, if the field itself may not have changed.
	title string
}

// String is the change in a few words.
func (c Cause) String() string {
	switch {
	case c.title != "":
		c.Path = c.title
	case c.Path == payloadPath:
		c.Path = "payload" // as in the rest of a pool's page
	}
	return c.Cause.String()
}

// Editor is a field manager with the time of its last edit, RFC 3339.
type Editor struct {
	Manager string `json:"manager"`
	At      string `json:"at,omitempty"`
}

// The reasons for which controllers wait by design.
const (
	ForDeletion     = rollout.OnDelete
	ForHold         = "hold"
	ForDefer        = "defer"
	ForConcurrency  = "concurrency"
	ForControlPlane = "controlPlane"
	ForChain        = "chain"
	ForHook         = "hook"
	ForTopology     = "topology"
)

// Reasons of a Block.
const (
	ByHook     = health.ByHook
	ByPause    = health.ByPause
	ByTopology = health.ByTopology
)

// Block is an observed problem that blocks the pool's next step.
type Block struct {
	Reason string `json:"reason"`
	// Object is "Kind/name".
	Object string `json:"object"`
	// Message is in the words of the controller.
	Message string `json:"message"`
}

// objectField is a value with its object, which together give a position.
type objectField struct {
	object *model.Object
	value  model.Value
}

// Revision is a set of machines that were created from the same template.
type Revision struct {
	// Revision counts the templates of a MachineDeployment, 0 when not recorded.
	Revision int `json:"revision,omitempty"`
	// At is when the object was made, RFC 3339.
	At       string `json:"at,omitempty"`
	Object   string `json:"object"`
	Version  string `json:"version"`
	Replicas int    `json:"replicas"`
}

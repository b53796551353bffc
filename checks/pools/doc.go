// Package pools explains Cluster API's own pools: why the machines of a control
// plane, MachineDeployment or MachinePool are replaced or not, what holds that up
// and what comes next.
//
// What is up to date is decided by Cluster API's own code. Where evidence is
// missing the answer is Undetermined, with every state that the rest admits.
//
// This package is kept for compatibility. New programs should use package plugin.
package pools

import (
	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/health"
)

// State is where a pool stands.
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

// Explanation is what is said about a pool; its JSON form is part of reports.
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
	// Engine is the code that decided what is up to date; Controllers are those that
	// run, nil when not known.
	Engine      string       `json:"engine"`
	Controllers *Controllers `json:"controllers,omitempty"`

	Versions Versions `json:"versions"`
	Rollout  Progress `json:"rollout"`
	Why      []Cause  `json:"why"`
	// Applied says from where, nil when not recorded.
	Applied *Applied `json:"applied,omitempty"`
	// WaitingFor says on what the controller waits on purpose, see the constants.
	WaitingFor []string   `json:"waitingFor"`
	BlockedBy  []Block    `json:"blockedBy"`
	History    []Revision `json:"history"`
	Next       []string   `json:"next"`
}

// Versions are those of Kubernetes.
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
	// Active: machines are being replaced.
	Active nodepool.Answer `json:"active"`
	// Complete: there are as many machines as wanted, up to date and available.
	Complete nodepool.Answer `json:"complete"`
	// How machines are replaced: Replace or OnDelete.
	How       string `json:"how"`
	Desired   *int   `json:"desired,omitempty"`
	UpToDate  *int   `json:"upToDate,omitempty"`
	Old       *int   `json:"old,omitempty"`
	Available *int   `json:"available,omitempty"`
}

// Cause is a field that is wanted otherwise than the newest old machines have it.
type Cause struct {
	rollout.Cause
	// By is who wrote the field last, nil when that is not recorded.
	By *Editor `json:"by,omitempty"`
	// AskedBy is who wrote it in the Cluster, for what its topology writes to the pool.
	AskedBy *Editor `json:"askedBy,omitempty"`

	// title stands for the path in a sentence, where the field itself may not have changed.
	title string
}

// String is the change in a few words.
func (c Cause) String() string {
	if c.title != "" {
		c.Path = c.title
	}
	return c.Cause.String()
}

// Editor is a field manager with the time of its last edit, RFC 3339.
type Editor struct {
	Manager string `json:"manager"`
	At      string `json:"at,omitempty"`
}

// On what controllers wait on purpose.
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
	ByDrain          = health.ByDrain
	ByInfrastructure = health.ByInfrastructure
	ByBootstrap      = health.ByBootstrap
	ByNode           = health.ByNode
	ByPreflight      = health.ByPreflight
	ByRemediation    = health.ByRemediation
	ByHook           = health.ByHook
	ByQuota          = health.ByQuota
	ByUpdate         = health.ByUpdate
	ByPause          = health.ByPause
	BySelector       = health.BySelector
	ByTopology       = health.ByTopology
)

// Block is something observed that holds the next step.
type Block struct {
	Reason string `json:"reason"`
	// Object is "Kind/name".
	Object string `json:"object"`
	// Message is in the words of the controller.
	Message string `json:"message"`
}

// place is a value of an object, for positions.
type place struct {
	object *model.Object
	value  model.Value
}

// Revision is one set of machines that were made alike.
type Revision struct {
	// Revision counts the templates of a MachineDeployment, 0 when not recorded.
	Revision int `json:"revision,omitempty"`
	// At is when the object was made, RFC 3339.
	At       string `json:"at,omitempty"`
	Object   string `json:"object"`
	Version  string `json:"version"`
	Replicas int    `json:"replicas"`
}

package health

import (
	"github.com/rollout-pin/kubectl-rollout-pin/internal/health/internal/cause"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/health/internal/limits"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/health/internal/steps"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/health/internal/text"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/health/internal/tree"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/conditions"
)

// Aliases of the types that callers need from the internal packages, where they are documented.
type (
	// Health says in one word whether a pool is all right.
	Health = cause.Health
	// Step is one thing that has to happen for a pool to be Healthy, or gone.
	Step = steps.Step
	// Hold is a wait by design.
	Hold = steps.Hold
	// HoldKind is a reason for which a pool waits by design.
	HoldKind = steps.HoldKind
	// Counts are numbers of machines, nil when not known.
	Counts = tree.Counts
	// Set is a MachineSet with its Machines.
	Set = tree.InputSet
	// Manager is what creates and deletes a pool's machines.
	Manager = tree.Manager
	// Strategy is how outdated machines become current.
	Strategy = tree.Strategy
	// Work is what a pool has left to do, according to its spec and counters.
	Work = tree.Work
	// Plan is what the caller knows about the pool's rollout.
	Plan = text.Plan
	// CauseSummary is a cause in plain words.
	CauseSummary = text.CauseSummary
	// Stage is how far a rollout is.
	Stage = text.Stage
	// InPlaceUpdate is the state of a NodePool's nodes that are updated in place.
	InPlaceUpdate = tree.InPlaceUpdate
	// InPlaceMachine is the state of one of them.
	InPlaceMachine = tree.InPlaceMachine
	// AbandonedUpdate is what remains of an update in place after a revert.
	AbandonedUpdate = tree.AbandonedUpdate
	// Relations is an index that the pools of a snapshot share.
	Relations = tree.Relations
	// Condition is one entry of status.conditions.
	Condition = conditions.Condition
)

// The health values.
const (
	Unknown     = cause.Unknown
	Stuck       = cause.Stuck
	Deleting    = cause.Deleting
	Suspended   = cause.Suspended
	Progressing = cause.Progressing
	Degraded    = cause.Degraded
	Healthy     = cause.Healthy
)

// Reasons of a cause that reports treat specially.
const (
	SpecChanged = cause.SpecChanged
	Manifest    = cause.Manifest
)

// The steps.
const (
	NoStep            = steps.NoStep
	Unpause           = steps.Unpause
	ApplyClass        = steps.ApplyClass
	LifecycleHooks    = steps.LifecycleHooks
	OperatorReconcile = steps.OperatorReconcile
	ObserveEdit       = steps.ObserveEdit
	UpdateMachines    = steps.UpdateMachines
	BootstrapData     = steps.BootstrapData
	ServePayload      = steps.ServePayload
	FetchIgnition     = steps.FetchIgnition
	JoinNode          = steps.JoinNode
	MachineConditions = steps.MachineConditions
	DeletionHooks     = steps.DeletionHooks
	Drain             = steps.Drain
	DetachVolumes     = steps.DetachVolumes
	PoolConditions    = steps.PoolConditions
	CountMachines     = steps.ReachDesiredReplicas
	RecordCompletion  = steps.RecordCompletion
)

// The values of Blocker.Reason.
const (
	ByDrain          = steps.ByDrain
	ByInfrastructure = steps.ByInfrastructure
	ByRemediation    = steps.ByRemediation
	ByHook           = steps.ByHook
	ByQuota          = steps.ByQuota
	ByPause          = steps.ByPause
	ByTopology       = steps.ByTopology
)

// The kinds of hold.
const (
	HoldPaused      = steps.HoldPaused
	HoldOnDelete    = steps.HoldOnDelete
	HoldDeferred    = steps.HoldDeferred
	HoldOthersFirst = steps.HoldOthersFirst
)

// The managers, strategies and kinds of work.
const (
	MachineSets  = tree.ManagedByMachineSets
	ControlPlane = tree.ManagedByControlPlane
	Provider     = tree.ManagedByProvider
	NoMachines   = tree.NoMachines
	Replace      = tree.Replace
	OnDelete     = tree.OnDelete
	InPlace      = tree.InPlace
	NoWork       = tree.NoWork
	Scaling      = tree.Scaling
	Rollout      = tree.Rollout
)

// The stages of a rollout.
const (
	StageUnknown = text.StageUnknown
	NoRollout    = text.NoRollout
	Held         = text.Held
	AboutToBegin = text.AboutToBegin
	Running      = text.Running
	ByProvider   = text.ByProvider
)

// The time limits of the faults that callers find.
var (
	BlockedLimit    = limits.Blocked.Duration()
	TopologyLimit   = limits.Topology.Duration()
	PayloadLimit    = limits.Payload.Duration()
	CompletionLimit = limits.Completion.Duration()
)

// EventKind is the kind of core Events.
var EventKind = tree.EventKind

// All lists the healths, the worst first.
func All() []Health { return cause.AllHealths() }

// CanExplainHealth reports whether a kind outside Cluster API and HyperShift can explain a problem.
func CanExplainHealth(kind model.GroupKind) bool { return tree.CanExplainHealth(kind) }

// IsEvidenceOnly reports whether a kind is read for its status, but is not a pool. Rancher's control
// plane has no Machines of its own: its members are in MachineDeployments.
func IsEvidenceOnly(kind model.GroupKind) bool { return tree.IsRancherKind(kind) }

// MarkedUnhealthy is the reason of the only Normal Event that is not routine.
const MarkedUnhealthy = tree.MarkedUnhealthy

// IsRoutineEvent reports whether an Event cannot explain a problem.
func IsRoutineEvent(o *model.Object) bool { return tree.IsRoutineEvent(o) }

// OnDeleteHold describes the wait of a pool with the strategy OnDelete. Assess adds its advice.
func OnDeleteHold(pool *model.Object) Hold { return text.OnDeleteHold(pool) }

// Ending is the advice that ends an incident. A report must not cut it.
type Ending = text.Ending

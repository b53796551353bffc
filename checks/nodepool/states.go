package nodepool

import (
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// State says which ignition payload's Secrets the operator maintains, and why. Every reconcile decides
// it anew, from three payloads: the current one (which the operator would generate now), the deployed
// one (which the pool's MachineDeployment or MachineSet references), and the completed one (which last
// reached all nodes).
type State string

// The seven states of an operator with a rollout hash (generation C). That hash covers only what
// users request, and omits the management-side content that the operator adds.
const (
	// Steady means that no change is requested, and that no recorded payload differs from the current one.
	Steady State = "Steady"
	// ManagementDrift means that no change is requested, but that the deployed payload is not the
	// current one, as after an operator upgrade with a new HAProxy image.
	ManagementDrift State = "ManagementDrift"
	// CompletedDrift means that no change is requested, and that only the completed payload differs.
	CompletedDrift State = "CompletedDrift"
	// NewRollout means that a requested change is starting, or rolling out with the current payload.
	NewRollout State = "NewRollout"
	// AdoptedRollout means that a rollout is under way for which no request is recorded, because an
	// older operator started it.
	AdoptedRollout State = "AdoptedRollout"
	// ContinuedRollout means that the payload has changed during a rollout, but the request has not.
	// So the change is management-side, and the rollout goes on with the payload that it began with.
	ContinuedRollout State = "ContinuedRollout"
	// SupersededRollout means that another change was requested during a rollout.
	SupersededRollout State = "SupersededRollout"
)

// Our names for the states of generation A, which always maintains the current payload.
const (
	Settled  State = "Settled"
	Rolling  State = "Rolling"
	WillRoll State = "WillRoll"
)

// The answers for a pool that has no single state.
const (
	Undetermined State = "Undetermined"
	Deleting     State = "Deleting"
	Unsupported  State = "Unsupported"
)

// JoinStates lists states in a sentence.
func JoinStates(states []State) string {
	return strings.Join(lists.Map(states, func(s State) string { return string(s) }), ", ")
}

// recorder records the answer to a question for the report, and returns it unchanged.
type recorder func(q Question, yes bool) bool

// secretState mirrors the operator's resolveEffectiveHash. outdated is true if a requested change has
// not completed.
func secretState(w *World, outdated bool, ask recorder) State {
	if !w.operatorHasRolloutHash() {
		return singleHashState(w, outdated, ask)
	}
	if ask(AskOutdated, outdated) {
		return rolloutState(w, ask)
	}
	return driftState(w, ask)
}

// effectiveHash names the Secrets that the operator maintains in a state.
func (w *World) effectiveHash(state State) string {
	switch state {
	case ManagementDrift, AdoptedRollout, ContinuedRollout:
		return w.DeployedHash
	case CompletedDrift:
		return w.CompletedHash
	default:
		return w.CurrentHash
	}
}

// driftState is the state while no change is requested.
func driftState(w *World, ask recorder) State {
	if ask(AskDeployedDiffers, w.deployedDiffersFromCurrent()) {
		return ManagementDrift
	}
	if ask(AskCompletedDiffers, w.completedDiffersFromCurrent()) {
		return CompletedDrift
	}
	return Steady
}

// rolloutState is the state while a change is requested.
func rolloutState(w *World, ask recorder) State {
	// No other payload is deployed, so there is none to keep or to supersede.
	if !ask(AskDeployedDiffers, w.deployedDiffersFromCurrent()) {
		return NewRollout
	}

	// A payload of another release is never kept.
	if ask(AskVersionDiffers, w.workloadHasOtherVersion()) {
		if ask(AskDeployedAhead, w.deployedDiffersFromCompleted()) {
			return SupersededRollout
		}
		return NewRollout
	}

	if !ask(AskRolloutInProgress, w.rolloutInProgress()) {
		return NewRollout
	}

	// A rollout is under way to another payload than the current one. Its recorded request shows why.
	if !ask(AskRequestRecorded, w.requestRecorded()) {
		if ask(AskDeployedAhead, w.deployedDiffersFromCompleted()) {
			return AdoptedRollout
		}
		return NewRollout
	}

	// The rollout hash leaves out management-side content. If it still matches, only that has changed.
	if ask(AskRequestMatches, !w.specChangedSinceRolloutStart()) {
		return ContinuedRollout
	}
	return SupersededRollout
}

// singleHashState is the state under generation A, where any new payload rolls.
func singleHashState(w *World, outdated bool, ask recorder) State {
	if !ask(AskTargetDeployed, w.workloadNeedsNoWrite()) {
		return WillRoll
	}
	if ask(AskRolloutInProgress, outdated || w.Moving) {
		return Rolling
	}
	return Settled
}

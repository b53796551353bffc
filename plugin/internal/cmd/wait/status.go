package wait

import (
	"slices"
	"strings"
	"time"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/health"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/health/pool"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/poolspec"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/cmd/feed"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/explainrun"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/waitrun/arrival"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/waitrun/propagation"
)

// waitState says whether the command still waits for a pool.
type waitState int

const (
	unfinished waitState = iota
	// healthy pools have been Healthy since the latest edit reached them.
	healthy
	// idle pools are paused with nothing pending.
	idle
	// leftWaiting pools have received the change of --filename, and wait for a person by design.
	leftWaiting
)

// poolStatus is a pool's health, corrected for edits that have not reached it yet.
type poolStatus struct {
	pool.Status
	waitState waitState
	// delay says how far the controllers have passed the latest edit on towards the pool.
	delay      propagation.Delay
	generation int
	// specFingerprint changes with every edit other than scaling.
	specFingerprint string
	autoscaled      bool
	// awaitsRepair is true if the pool fails without the change of --filename, which may repair it.
	awaitsRepair bool
	// keptByChange is true if that change updates the pool instead of deleting it.
	keptByChange bool
}

func newPoolStatus(p explainrun.Observed, d propagation.Delay, redact func(string) string) poolStatus {
	s := poolStatus{Status: p.Status, specFingerprint: arrival.Fingerprint(p.Object), autoscaled: poolspec.SizeOf(p.Object).Autoscaled()}
	s.generation, _ = p.Object.Get("metadata", "generation").Int()

	// A pool whose operator has stopped stays Healthy for a while, although it has a step in progress. To keep
	// waiting for it, treat that step like an edit that has not arrived.
	if step := p.Underway; step != nil && d.Stage == propagation.Arrived && p.Health == health.Healthy {
		d = propagation.Delay{Stage: propagation.Underway, Object: step.Object, Reason: step.Reason, Message: step.Text}
	}

	s = s.withDelay(d, redact)
	isPaused := s.Health == health.Suspended && s.Hold == health.HoldPaused
	switch {
	case s.Health == health.Healthy:
		s.waitState = healthy
	case isPaused && d.Stage == propagation.Arrived && !s.Pending:
		s.waitState = idle
	}
	return s
}

// waitsForPeople reports whether a pool has work left, but is suspended until a person unpauses it,
// deletes its machines under the strategy OnDelete, or stops deferring its upgrade.
func (s poolStatus) waitsForPeople() bool {
	if s.waitState != unfinished || s.Health != health.Suspended {
		return false
	}
	editIsHeldUpByController := s.delay.Stage == propagation.Unseen || s.delay.Stage == propagation.Failed
	if editIsHeldUpByController {
		return false
	}
	return slices.Contains([]health.HoldKind{health.HoldPaused, health.HoldOnDelete, health.HoldDeferred}, s.Hold)
}

// withDelay corrects the health for an edit that has not reached the pool. For example, after an edit of
// a Cluster's topology, its MachineDeployment looks Healthy until the topology controller has updated it.
// d says at which object the edit is held up. redact hides secret values in the message.
func (s poolStatus) withDelay(d propagation.Delay, redact func(string) string) poolStatus {
	s.delay = d
	if s.Live != nil && d.Stage != propagation.Arrived {
		s.Live = new(*s.Live)
		s.Live.TimeLeft = health.Estimate{} // The edit may start the rollout again.
	}
	looksHealthy := s.Health == health.Healthy || s.Health == "" // A pool that does not exist yet has none.

	switch d.Stage {
	case propagation.Arrived: // The health already describes the latest edit.
	case propagation.Failed: // A controller cannot pass the edit on.
		if s.Health != health.Suspended && !s.Failing() {
			s = s.withHealth(health.Stuck)
			s.Cause = &pool.Cause{Object: d.Object, Reason: d.Reason, Text: redact(d.Message)}
		}
	case propagation.Paused:
		if looksHealthy {
			s = s.withHealth(health.Suspended)
			s.Hold = health.HoldPaused
			s.WaitingFor = "the pause to end"
			s.Cause = &pool.Cause{Object: d.Object, Reason: "Paused", Text: redact(d.Message)}
		}
	case propagation.Underway: // The controllers are working on the edit, so a failure is current.
		if looksHealthy {
			s = s.withHealth(health.Progressing)
			s.WaitingFor = d.Object + ": " + redact(d.Message)
		}
	case propagation.Unseen: // No controller has looked at the edit, which may break or repair the pool.
		isOnlyTimer := d.GracePeriod != 0 // No controller will report progress, so the delay just expires.
		if looksHealthy || s.Failing() {
			s = s.withHealth(health.Progressing)
			s.WaitingFor = d.Object + ": " + redact(d.Message)
		} else if !isOnlyTimer && s.Health != health.Deleting {
			// The pool is waited for anyway, so only name the delay.
			s = s.withoutProgress()
			s.WaitingFor = d.Object + ": " + redact(d.Message)
			if s.Health == health.Progressing {
				s.Cause = nil // The cause repeats WaitingFor, or is about the old spec.
			}
		}
	}
	return s
}

// withHealth sets the health, and clears everything that explained the previous one.
func (s poolStatus) withHealth(h health.Health) poolStatus {
	s.Health = h
	s.Since = time.Time{}
	s.WaitingFor = ""
	s.Cause, s.Chain, s.Advice = nil, nil, nil
	s.Obstacle = nil
	return s.withoutProgress()
}

// withoutProgress keeps the live view from calling machines up to date that lack the latest edit.
func (s poolStatus) withoutProgress() poolStatus {
	s.Summary = ""
	if s.Live != nil {
		s.Live = &pool.Live{SecretState: s.Live.SecretState, EditPending: true}
	}
	return s
}

// String formats the status on one line, without the pool's name.
func (s poolStatus) String() string {
	text := string(s.Health)
	if machines := feed.MachineCounts(s.Status); machines != "" {
		text += " (" + machines + ")"
	}
	var parts []string
	if s.WaitingFor != "" && !s.Failing() {
		parts = append(parts, "waiting for "+s.WaitingFor)
	}
	if s.Cause != nil {
		parts = append(parts, s.Cause.String())
	}
	if len(parts) > 0 {
		text += ": " + strings.Join(parts, "; ")
	}
	return text
}

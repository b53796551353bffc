package wait

import (
	"slices"
	"strings"
	"time"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/health"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/pool"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/poolspec"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/cmd/feed"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/explainrun"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/arrival"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/propagation"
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
	// A pool whose operator has stopped stays Healthy for a while, so a pending step counts as a delay.
	if step := p.Underway; step != nil && d.Stage == propagation.Arrived && p.Health == health.Healthy {
		d = propagation.Delay{Stage: propagation.Underway, Object: step.Object, Reason: step.Reason, Message: step.Text}
	}

	s = s.withDelay(d, redact)
	switch {
	case s.Health == health.Healthy:
		s.waitState = healthy
	case s.Health == health.Suspended && s.Hold == health.HoldPaused && d.Stage == propagation.Arrived && !s.Pending:
		s.waitState = idle
	}
	return s
}

// waitsForPeople reports whether a pool has work left, but is suspended until a person acts.
func (s poolStatus) waitsForPeople() bool {
	if s.waitState != unfinished || s.Health != health.Suspended {
		return false
	}
	if s.delay.Stage == propagation.Unseen || s.delay.Stage == propagation.Failed {
		return false
	}
	return slices.Contains([]health.HoldKind{health.HoldPaused, health.HoldOnDelete, health.HoldDeferred}, s.Hold)
}

// withDelay corrects the health for an edit of an owner that has not reached the pool. An edit that no
// controller has looked at yet (Unseen) may break a healthy pool or repair a failing one, so both count
// as Progressing. One that the controllers are working on (Underway) only affects a healthy pool.
func (s poolStatus) withDelay(d propagation.Delay, redact func(string) string) poolStatus {
	looksHealthy := s.Health == health.Healthy || s.Health == ""
	failing := s.Failing()
	s.delay = d
	switch {
	case d.Stage == propagation.Failed && s.Health != health.Suspended && !failing: // The edit cannot reach the pool.
		s.Health, s.WaitingFor = health.Stuck, ""
		s.Cause = &pool.Cause{Object: d.Object, Reason: d.Reason, Text: redact(d.Message)}
	case d.Stage == propagation.Paused && looksHealthy:
		s.Health, s.Hold, s.WaitingFor = health.Suspended, health.HoldPaused, "the pause to end"
		s.Cause = &pool.Cause{Object: d.Object, Reason: "Paused", Text: redact(d.Message)}
	case d.Stage == propagation.Unseen && (looksHealthy || failing), d.Stage == propagation.Underway && looksHealthy:
		s.Health, s.WaitingFor = health.Progressing, d.Object+": "+redact(d.Message)
		s.Cause = nil
	case d.Stage == propagation.Unseen && d.GracePeriod == 0 && s.Health != health.Deleting: // Only name the delay.
		s.WaitingFor = d.Object + ": " + redact(d.Message)
		if s.Health == health.Progressing {
			s.Cause = nil // The cause repeats WaitingFor, or is about the old spec.
		}
		return s
	default:
		return s
	}
	s.Since, s.Chain, s.Advice = time.Time{}, nil, nil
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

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

// standing says whether a pool still holds the command.
type standing int

const (
	unfinished standing = iota
	// healthy pools are so, or have been, since the latest edit reached them.
	healthy
	// idle pools are paused with nothing pending.
	idle
	// leftWaiting pools have the change of --filename, and wait by design.
	leftWaiting
)

// status is a pool's health, corrected for edits that have not reached it.
type status struct {
	pool.Status
	standing standing
	// delay is that of the latest edit.
	delay      propagation.Delay
	generation int
	// spec changes with every edit but scaling.
	spec       string
	autoscaled bool
	// awaitsRepair is true if the pool fails without the change of --filename, which may repair it.
	awaitsRepair bool
	// kept is true if that change is meant to reach the pool, and not to delete it.
	kept bool
}

func newStatus(p explainrun.Observed, d propagation.Delay, redact func(string) string) status {
	s := status{Status: p.Status, spec: arrival.Fingerprint(p.Object), autoscaled: poolspec.SizeOf(p.Object).Autoscaled()}
	s.generation, _ = p.Object.Get("metadata", "generation").Int()
	// The pool stays Healthy for a while after its operator stops, although no edit reaches its machines.
	if step := p.Underway; step != nil && d.Stage == propagation.Arrived && p.Health == health.Healthy {
		d = propagation.Delay{Stage: propagation.Underway, Object: step.Object, Reason: step.Reason, Message: step.Text}
	}
	switch s = s.delayed(d, redact); {
	case s.Health == health.Healthy:
		s.standing = healthy
	case s.Health == health.Suspended && s.Hold == health.HoldPaused && d.Stage == propagation.Arrived && !s.Pending:
		s.standing = idle
	}
	return s
}

// waitsForPeople is true for a pool that has work left, and goes no further by itself.
func (s status) waitsForPeople() bool {
	if s.standing != unfinished || s.Health != health.Suspended {
		return false
	}
	if s.delay.Stage == propagation.Unseen || s.delay.Stage == propagation.Failed {
		return false
	}
	return slices.Contains([]health.HoldKind{health.HoldPaused, health.HoldOnDelete, health.HoldDeferred}, s.Hold)
}

// delayed applies a delay. An edit that no controller has seen can break a healthy pool or
// repair a failing one, so either is Progressing.
func (s status) delayed(d propagation.Delay, redact func(string) string) status {
	settled := s.Health == health.Healthy || s.Health == ""
	failing := s.Failing()
	switch s.delay = d; {
	case d.Stage == propagation.Failed && s.Health != health.Suspended && !failing:
		s.Health, s.WaitingFor = health.Stuck, ""
		s.Cause = &pool.Cause{Object: d.Object, Reason: d.Reason, Text: redact(d.Message)}
	case d.Stage == propagation.Paused && settled:
		s.Health, s.Hold, s.WaitingFor = health.Suspended, health.HoldPaused, "the pause to end"
		s.Cause = &pool.Cause{Object: d.Object, Reason: "Paused", Text: redact(d.Message)}
	case d.Stage == propagation.Unseen && (settled || failing), d.Stage == propagation.Underway && settled:
		s.Health, s.WaitingFor = health.Progressing, d.Object+": "+redact(d.Message)
		s.Cause = nil
	case d.Stage == propagation.Unseen && d.Hold == 0 && s.Health != health.Deleting:
		s.WaitingFor = d.Object + ": " + redact(d.Message)
		if s.Health == health.Progressing {
			s.Cause = nil // it tells the same in other words, or is about the spec before the edit
		}
		return s
	default:
		return s
	}
	s.Since, s.Chain, s.Advice = time.Time{}, nil, nil
	return s
}

// String is the status on one line, without the name.
func (s status) String() string {
	text := string(s.Health)
	if machines := feed.Machines(s.Status); machines != "" {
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

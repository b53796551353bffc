package wait

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/gate/propagation"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/health"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/pool"
)

// reading is where the pools stand at one time.
type reading struct {
	at    time.Time
	pools []status
	// clusters are those that have yet to get a pool.
	clusters []status
	// unsynced says what has yet to apply --revision, "" if nothing has.
	unsynced string
	// err is set if the cluster could not be read. The rest is then from the last good reading.
	err   error
	notes []string
}

func (r *reading) all() []status { return slices.Concat(r.pools, r.clusters) }

// current reports whether the pools are known, and have the commit.
func (r *reading) current() bool { return r.err == nil && r.unsynced == "" }

func (r *reading) open() []status {
	return lists.Filter(r.all(), func(s status) bool { return s.Health != health.Healthy })
}

func (r *reading) done() bool { return r.current() && len(r.open()) == 0 }

func (r *reading) failures() []status {
	if !r.current() {
		return nil
	}
	return lists.Filter(r.all(), status.Failing)
}

// remaining says what is still waited for.
func (r *reading) remaining() []string {
	var out []string
	if r.err != nil {
		out = append(out, "the cluster cannot be read: "+r.err.Error())
	}
	if r.unsynced != "" {
		return append(out, r.unsynced)
	}
	for _, s := range r.open() {
		out = append(out, s.ID.String()+" "+s.String())
	}
	return out
}

// status is a pool's health, corrected for edits that have not reached it.
type status struct {
	pool.Status
	generation int
}

// delayed applies a delay. An edit that no controller has seen can break a healthy pool or
// repair a failing one, so either is Progressing.
func (s status) delayed(d propagation.Delay, redact func(string) string) status {
	settled := s.Health == health.Healthy || s.Health == ""
	failing := s.Failing()
	switch {
	case d.Stage == propagation.Failed && s.Health != health.Suspended && !failing:
		s.Health, s.WaitingFor = health.Stuck, ""
		s.Cause = &pool.Cause{Object: d.Object, Reason: d.Reason, Text: redact(d.Message)}
	case d.Stage == propagation.Unseen && (settled || failing), d.Stage == propagation.Underway && settled:
		s.Health, s.WaitingFor = health.Progressing, d.Object+": "+redact(d.Message)
		s.Cause = nil
	default:
		return s
	}
	s.Since, s.Chain, s.Advice = time.Time{}, nil, nil
	return s
}

// machines is empty if nothing is counted.
func (s status) machines() string {
	var parts []string
	if s.UpToDate != nil {
		parts = append(parts, fmt.Sprintf("%d up to date", *s.UpToDate))
	}
	if s.Available != nil {
		parts = append(parts, fmt.Sprintf("%d available", *s.Available))
	}
	if s.Desired != nil {
		parts = append(parts, fmt.Sprintf("%d desired", *s.Desired))
	}
	return strings.Join(parts, ", ")
}

// String is the status on one line, without the name.
func (s status) String() string {
	text := string(s.Health)
	if machines := s.machines(); machines != "" {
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

// Package pool has the status of a pool of any kind, from which every output of explain and wait is
// made, and compares the statuses of two polls.
package pool

import (
	"cmp"
	"strings"
	"time"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/health"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// ID identifies a pool, or a Cluster that has no pool yet.
type ID struct {
	Kind      string `json:"kind"`
	Namespace string `json:"namespace"`
	Name      string `json:"name"`
	// Context is the kubeconfig context. It is empty for a pool that was read from a file.
	Context string `json:"context,omitempty"`
}

// IDOf identifies an object.
func IDOf(o *model.Object) ID {
	return ID{Kind: o.Kind, Namespace: o.Namespace, Name: o.Name, Context: o.Origin.Context}
}

func (id ID) String() string { return id.Kind + " " + id.Namespace + "/" + id.Name }

// IsNodePool reports whether this is a HyperShift NodePool, whose Status.State describes its Secrets.
func (id ID) IsNodePool() bool { return id.Kind == "NodePool" }

// Status is the health of a pool, with its cause and advice. Its JSON is an entry of a report's
// overview.
type Status struct {
	ID
	Cluster string        `json:"cluster"`
	Health  health.Health `json:"health"`
	Since   time.Time     `json:"since,omitzero"`
	State   string        `json:"state"`
	Cause   *Cause        `json:"cause,omitempty"`
	// Chain leads from the cause back to the pool. Also lists other failures.
	Chain      []Cause  `json:"chain,omitempty"`
	Also       []Cause  `json:"also,omitempty"`
	Desired    *int     `json:"desired,omitempty"`
	UpToDate   *int     `json:"upToDate,omitempty"`
	Available  *int     `json:"available,omitempty"`
	WaitingFor string   `json:"waitingFor,omitempty"`
	Advice     []string `json:"advice,omitempty"`
	Notes      []string `json:"notes,omitempty"`

	// Summary gives the counts in a sentence.
	Summary string `json:"-"`
	// Pending is true while work remains, and Rolling while machines are replaced. Hold says why the
	// pool waits by design, as when it is paused.
	Pending bool            `json:"-"`
	Rolling bool            `json:"-"`
	Hold    health.HoldKind `json:"-"`
	// HidesVersion is true if a MachinePool asks for a version, and nothing shows which one its machines run.
	HidesVersion bool `json:"-"`
	// Underway is a step that is still in progress although the pool may be Healthy, or nil.
	Underway *Cause `json:"-"`
	// ProviderWarning is a Warning Event that is the only sign of a refused update, or "".
	ProviderWarning string `json:"-"`
	// WantsWorkload is true if the cause may lie in the workload cluster, which was not read.
	WantsWorkload bool `json:"-"`
	// Due is when the status can change through a timeout alone, or zero if it cannot.
	Due time.Time `json:"-"`
	// Observations lists everything abnormal in the pool's objects. It is set only if the report shows
	// it.
	Observations []health.Observation `json:"-"`
	// RevertNotes are those of Notes that say what remains of a reverted update in place.
	RevertNotes []string `json:"-"`
	// Obstacle is what blocks a pool that does not fail yet, or nil.
	Obstacle *health.Obstacle `json:"-"`
	// Rollout is set only by the commands that watch pools, and Live only for their live view.
	Rollout Rollout `json:"-"`
	Live    *Live   `json:"-"`
}

// Rollout has the details of a rollout for whose changes a watching command prints a line.
type Rollout struct {
	// Machines describes the machine counts and what blocks the rollout.
	Machines string
	Blocked  bool
	Target   Target
	// Outdated counts the machines that have yet to be replaced or updated. It is nil if that is unknown.
	Outdated *int
	// SecretState describes the state of a NodePool's Secrets, and the other states that it may be in.
	SecretState string
	// Payload is the hash of the Ignition payload that the nodes of a NodePool get.
	Payload string
	// Secrets says what happens to each Secret of a NodePool, by name.
	Secrets map[string]string
}

// Target says what is rolling out. It is zero for a pool without a rollout.
type Target struct {
	// Text is short, such as "4.19.5 -> 4.20.9".
	Text string
	// Key changes with an edit, but not with the progress of the rollout.
	Key string
	// Payload is the hash that a NodePool's machines get for this target, or "" until its operator has acted.
	// It tells two edits of the configuration apart, which have the same Text.
	Payload string
}

// Cause is a failing condition of one object.
type Cause struct {
	// Object is "Kind/name".
	Object    string `json:"object"`
	Condition string `json:"condition,omitempty"`
	Reason    string `json:"reason"`
	Message   string `json:"message"`
	// Summary explains a recognized cause in one plain sentence, and Brief in a few words.
	Summary string `json:"summary,omitempty"`
	Brief   string `json:"brief,omitempty"`

	// Text is the condition with its reason and message. Line also names the object.
	Text string `json:"-"`
	Line string `json:"-"`
}

func (c Cause) String() string { return strings.TrimSuffix(c.Object+": "+c.Text, ": ") }

// New returns the status of a pool from its health assessment.
func New(o *model.Object, cluster, state string, a health.Assessment) Status {
	s := Status{
		ID: IDOf(o), Cluster: cluster, State: state,
		Health: cmp.Or(a.Health, health.Unknown), Since: a.Since, Due: a.Due, Summary: a.Summary,
		Pending: a.Pending, Rolling: a.Rolling, Hold: a.Hold, WantsWorkload: a.NeedsWorkloadCluster,
		Desired: a.Counts.Desired, UpToDate: a.Counts.UpToDate, Available: a.Counts.Available,
		WaitingFor: a.WaitingFor, Advice: a.Advice, Notes: a.Notes, Also: lists.Map(a.Also, newCause),
	}
	s.Observations = a.Observations
	s.Obstacle = a.Obstacle
	s.HidesVersion = a.HidesVersion
	s.RevertNotes = a.RevertNotes
	if cause, ok := a.Cause(); ok {
		s.Cause = new(newCause(cause))
		s.Chain = lists.Map(a.Chain[1:], newCause)
		gist := a.CauseSummary
		s.Cause.Summary = gist.Sentence
		s.Cause.Brief = gist.Brief
	}
	if warning, found := a.ProviderWarning(); found {
		s.ProviderWarning = warning.String()
	}
	if a.Underway != nil {
		s.Underway = new(newCause(*a.Underway))
	}
	return s
}

func newCause(l health.Link) Cause {
	text := l.Text()
	return Cause{Object: l.Subject(), Condition: l.Type, Reason: l.Reason, Message: cmp.Or(l.Message, text), Text: text, Line: l.String()}
}

// Failing reports whether the pool needs somebody to fix it.
func (s Status) Failing() bool { return s.Health == health.Stuck || s.Health == health.Degraded }

// Reason returns the reason of the cause, or "" if there is none.
func (s Status) Reason() string {
	if s.Cause == nil {
		return ""
	}
	return s.Cause.Reason
}

// Redacted returns a copy in which redact was applied to all text that may quote a controller.
func (s Status) Redacted(redact func(string) string) Status {
	redactCause := func(c Cause) Cause {
		c.Message = redact(c.Message)
		c.Text = redact(c.Text)
		c.Line = redact(c.Line)
		c.Summary = redact(c.Summary)
		c.Brief = redact(c.Brief)
		return c
	}
	if s.Cause != nil {
		s.Cause = new(redactCause(*s.Cause))
	}
	if s.Underway != nil {
		s.Underway = new(redactCause(*s.Underway))
	}
	if o := s.Obstacle; o != nil {
		s.Obstacle = &health.Obstacle{Object: o.Object, Sentence: redact(o.Sentence), Brief: redact(o.Brief)}
	}
	if s.Live != nil {
		s.Live = new(*s.Live)
		s.Live.Waiting = redact(s.Live.Waiting)
	}
	s.Chain = lists.Map(s.Chain, redactCause)
	s.Also = lists.Map(s.Also, redactCause)
	s.ProviderWarning = redact(s.ProviderWarning)
	s.WaitingFor = redact(s.WaitingFor)
	s.Rollout.Target.Text = redact(s.Rollout.Target.Text)
	s.Advice = lists.Map(s.Advice, redact)
	s.Notes = lists.Map(s.Notes, redact)
	s.RevertNotes = lists.Map(s.RevertNotes, redact)
	return s
}

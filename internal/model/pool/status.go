// Package pool has the record of a pool of any kind, from which every output is made, and
// the difference between the records of two moments.
package pool

import (
	"cmp"
	"strings"
	"time"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/health"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// ID identifies a pool, or a Cluster that has yet to get one.
type ID struct {
	Kind      string `json:"kind"`
	Namespace string `json:"namespace"`
	Name      string `json:"name"`
	// Context is that of the kubeconfig, empty for files.
	Context string `json:"context,omitempty"`
}

// IDOf identifies an object.
func IDOf(o *model.Object) ID {
	return ID{Kind: o.Kind, Namespace: o.Namespace, Name: o.Name, Context: o.Origin.Context}
}

func (id ID) String() string { return id.Kind + " " + id.Namespace + "/" + id.Name }

// IsNodePool is true for HyperShift's pools, whose state is that of their Secrets.
func (id ID) IsNodePool() bool { return id.Kind == "NodePool" }

// Status is the answer about a pool. Its JSON is an entry of a report's overview.
type Status struct {
	ID
	Cluster string        `json:"cluster"`
	Health  health.Health `json:"health"`
	Since   time.Time     `json:"since,omitzero"`
	State   string        `json:"state"`
	Cause   *Cause        `json:"cause,omitempty"`
	// Chain leads from the cause back to the pool. Also are failures beside it.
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
	// Pending, Rolling and Hold are those of the assessment.
	Pending bool            `json:"-"`
	Rolling bool            `json:"-"`
	Hold    health.HoldKind `json:"-"`
	// Underway is a step that is not done although the pool may be Healthy, or nil.
	Underway *Cause `json:"-"`
	// WantsWorkload is true if the cause may lie in the workload cluster, which was not read.
	WantsWorkload bool `json:"-"`
	// Due is when the answer can change although no object does, zero if no clock runs.
	Due time.Time `json:"-"`
	// Observations are all that is abnormal in the pool's objects, if a report shows that.
	Observations []health.Observation `json:"-"`
	// Rollout is set only by commands that follow pools.
	Rollout Rollout `json:"-"`
}

// Rollout has the details of a rollout that are worth a line when they change.
type Rollout struct {
	// Machines gives the counts and blockers in the words of the pool's kind.
	Machines string
	Blocked  bool
	// SecretState is a NodePool's state for people, with the others that it may be.
	SecretState string
	// Payload is the hash that the nodes of a NodePool get.
	Payload string
	// Secrets says by name what happens to those of a NodePool.
	Secrets map[string]string
}

// Cause is what one object reports.
type Cause struct {
	// Object is "Kind/name".
	Object    string `json:"object"`
	Condition string `json:"condition,omitempty"`
	Reason    string `json:"reason"`
	Message   string `json:"message"`
	// Summary and Brief tell a pool's cause in one plain sentence and in a few words, where it was recognized.
	Summary string `json:"summary,omitempty"`
	Brief   string `json:"brief,omitempty"`

	// Text is the condition with its reason and message. Line also names the object.
	Text string `json:"-"`
	Line string `json:"-"`
}

func (c Cause) String() string { return strings.TrimSuffix(c.Object+": "+c.Text, ": ") }

// New makes the record of an assessed pool.
func New(o *model.Object, cluster, state string, a health.Assessment) Status {
	s := Status{
		ID: IDOf(o), Cluster: cluster, State: state,
		Health: cmp.Or(a.Health, health.Unknown), Since: a.Since, Due: a.Due, Summary: a.Summary,
		Pending: a.Pending, Rolling: a.Rolling, Hold: a.Hold, WantsWorkload: health.WantsWorkload(a),
		Desired: a.Counts.Desired, UpToDate: a.Counts.UpToDate, Available: a.Counts.Available,
		WaitingFor: a.WaitingFor, Advice: a.Advice, Notes: a.Notes, Also: lists.Map(a.Also, newCause),
	}
	s.Observations = health.ObservationsOf(a)
	if cause, ok := a.Cause(); ok {
		s.Cause, s.Chain = new(newCause(cause)), lists.Map(a.Chain[1:], newCause)
		gist := health.GistOf(a)
		s.Cause.Summary = gist.Sentence
		s.Cause.Brief = gist.Brief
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

// Failing is true for a pool that needs somebody.
func (s Status) Failing() bool { return s.Health == health.Stuck || s.Health == health.Degraded }

// Reason is that of the cause, empty without one.
func (s Status) Reason() string {
	if s.Cause == nil {
		return ""
	}
	return s.Cause.Reason
}

// Redacted is a copy without the secrets that a controller's words can hold.
func (s Status) Redacted(redact func(string) string) Status {
	cause := func(c Cause) Cause {
		c.Message, c.Text, c.Line = redact(c.Message), redact(c.Text), redact(c.Line)
		c.Summary = redact(c.Summary)
		c.Brief = redact(c.Brief)
		return c
	}
	if s.Cause != nil {
		s.Cause = new(cause(*s.Cause))
	}
	if s.Underway != nil {
		s.Underway = new(cause(*s.Underway))
	}
	s.Chain, s.Also = lists.Map(s.Chain, cause), lists.Map(s.Also, cause)
	s.WaitingFor, s.Advice, s.Notes = redact(s.WaitingFor), lists.Map(s.Advice, redact), lists.Map(s.Notes, redact)
	return s
}
